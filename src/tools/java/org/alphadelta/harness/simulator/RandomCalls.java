package org.alphadelta.harness.simulator;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Every source of random numbers. Keys and nonces of a simulated run follow from its seed, and are
 * no secrets.
 */
public final class RandomCalls {

  /**
   * The JDK issues no TLS session ticket for longer than a week. A ticket would hold the real time.
   */
  private static final int NO_TICKETS_SECONDS = 8 * 24 * 60 * 60;

  private RandomCalls() {}

  private static SplittableRandom random() {
    return SimulatedProcess.current().random;
  }

  @Replaces(value = SecureRandom.class, name = Replaces.CONSTRUCTOR)
  public static SecureRandom newSecureRandom() {
    return new SecureRandom() {
      @Override
      public void nextBytes(byte[] bytes) {
        random().nextBytes(bytes);
      }
    };
  }

  @Replaces(SSLContext.class)
  public static void init(
      SSLContext self, KeyManager[] keys, TrustManager[] trust, SecureRandom unused)
      throws KeyManagementException {
    self.init(keys, trust, newSecureRandom());
    self.getServerSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
  }

  @Replaces(UUID.class)
  public static UUID randomUUID() {
    return new UUID(random().nextLong(), random().nextLong());
  }

  @Replaces(ThreadLocalRandom.class)
  public static int nextInt(ThreadLocalRandom self) {
    return random().nextInt();
  }

  @Replaces(ThreadLocalRandom.class)
  public static int nextInt(ThreadLocalRandom self, int bound) {
    return random().nextInt(bound);
  }

  @Replaces(ThreadLocalRandom.class)
  public static long nextLong(ThreadLocalRandom self) {
    return random().nextLong();
  }

  @Replaces(ThreadLocalRandom.class)
  public static long nextLong(ThreadLocalRandom self, long bound) {
    return random().nextLong(bound);
  }

  @Replaces(ThreadLocalRandom.class)
  public static long nextLong(ThreadLocalRandom self, long least, long bound) {
    return random().nextLong(least, bound);
  }

  @Replaces(ThreadLocalRandom.class)
  public static double nextDouble(ThreadLocalRandom self) {
    return random().nextDouble();
  }
}

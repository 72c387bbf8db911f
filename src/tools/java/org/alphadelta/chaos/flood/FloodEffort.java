package org.alphadelta.chaos.flood;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The processor time that attackers take, and the same amount spent without an attack: so a network
 * on the attackers' machine is compared with itself under the same load.
 */
final class FloodEffort {
  private static final long SLICE_MILLIS = 5;

  private long burstNanos;
  private long burstCpuNanos;

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Measures one burst, from now until {@link Measured#close}. */
  Measured burst() {
    long begin = System.nanoTime();
    long cpu = cpuNanos();
    return () -> {
      burstNanos += System.nanoTime() - begin;
      burstCpuNanos += cpuNanos() - cpu;
    };
  }

  /** Part of one processor that the bursts took on average. */
  double share() {
    return burstNanos == 0 ? 0 : (double) burstCpuNanos / burstNanos;
  }

  /** Takes the same share in vain until it is closed. */
  Measured idle() {
    CountDownLatch over = new CountDownLatch(1);
    Thread thread = new Thread(() -> spend(over), "flood-idle");
    thread.setDaemon(true);
    thread.start();
    return over::countDown;
  }

  private void spend(CountDownLatch over) {
    long begin = System.nanoTime();
    long cpu = cpuNanos();
    try {
      while (over.getCount() > 0) {
        if (cpuNanos() - cpu >= share() * (System.nanoTime() - begin)) {
          boolean ended = over.await(SLICE_MILLIS, TimeUnit.MILLISECONDS);
          if (ended) {
            return;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A period of time. */
  interface Measured extends AutoCloseable {
    @Override
    void close();
  }
}

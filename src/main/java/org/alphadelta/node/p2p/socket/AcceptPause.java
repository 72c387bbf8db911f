package org.alphadelta.node.p2p.socket;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.log.LogCode;

/**
 * Pauses accepting connections while the process is short of file descriptors. The remaining
 * descriptors are reserved for the stores and for outbound connections. A warning is logged at most
 * once a minute.
 */
public final class AcceptPause {
  /** The number of open file descriptors, and their limit. */
  public record Descriptors(long open, long most) {

    /** Measures this process. Returns empty if the platform does not report the numbers. */
    public static Optional<Descriptors> ofProcess() {
      if (!(ManagementFactory.getOperatingSystemMXBean()
          instanceof UnixOperatingSystemMXBean unix)) {
        return Optional.empty();
      }
      long most = unix.getMaxFileDescriptorCount();
      try {
        return Optional.of(new Descriptors(unix.getOpenFileDescriptorCount(), most));
      } catch (InternalError noneLeft) {
        return Optional.of(new Descriptors(most, most)); // counting needs a descriptor too
      }
    }

    private boolean isNearLimit() {
      return open > most - Math.max(MIN_RESERVED, most / RESERVED_DIVISOR);
    }
  }

  /**
   * One eighth of the file descriptors, and at least {@link #MIN_RESERVED}, is not available to
   * inbound connections.
   */
  private static final int RESERVED_DIVISOR = 8;

  private static final int MIN_RESERVED = 32;
  private static final Duration BACKOFF = Duration.ofMillis(200);

  private final Supplier<Optional<Descriptors>> descriptors;

  public AcceptPause(Supplier<Optional<Descriptors>> descriptors) {
    this.descriptors = descriptors;
  }

  /**
   * Returns whether the next connection may be accepted. Sleeps briefly before it returns false.
   */
  public boolean permitAcceptOrSleep() throws InterruptedException {
    Optional<Descriptors> scarce = descriptors.get().filter(Descriptors::isNearLimit);
    if (scarce.isPresent()) {
      warnAndSleep(
          scarce.get().open() + " of " + scarce.get().most() + " file descriptors are in use");
    }
    return scarce.isEmpty();
  }

  /** Sleeps briefly after a failed accept, because an immediate retry would fail in a busy loop. */
  public void backOffAfterFailure(IOException failure) throws InterruptedException {
    warnAndSleep(String.valueOf(failure.getMessage()));
  }

  private void warnAndSleep(String why) throws InterruptedException {

    LogCode.PEER_ACCEPT_PAUSED.log("the peer port has paused accepting connections: {}", why);
    Thread.sleep(BACKOFF);
  }
}

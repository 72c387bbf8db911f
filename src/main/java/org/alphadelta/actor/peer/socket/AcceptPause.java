package org.alphadelta.actor.peer.socket;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.alphadelta.log.LogCode;

/**
 * Pauses accepting connections while the process is short of file descriptors. The remaining
 * descriptors are reserved for the stores and for outbound connections. A warning is logged at most
 * once a minute.
 */
public final class AcceptPause {
  /** Reports the number of open file descriptors and their limit. */
  public interface Descriptors {
    long open();

    long most();

    /**
     * Returns the file descriptor count and limit of this process. If the platform does not report
     * them, the result shows no limit.
     */
    static Descriptors ofProcess() {
      return ManagementFactory.getOperatingSystemMXBean()
              instanceof UnixOperatingSystemMXBean system
          ? new Descriptors() {
            @Override
            public long open() {
              try {
                return system.getOpenFileDescriptorCount();
              } catch (InternalError e) {
                return most(); // counting needs a descriptor too, and none is left
              }
            }

            @Override
            public long most() {
              return system.getMaxFileDescriptorCount();
            }
          }
          : new Descriptors() {
            @Override
            public long open() {
              return 0;
            }

            @Override
            public long most() {
              return Long.MAX_VALUE;
            }
          };
    }
  }

  /**
   * One eighth of the file descriptors, and at least {@link #MIN_RESERVED}, is not available to
   * inbound connections.
   */
  private static final int RESERVED_DIVISOR = 8;

  private static final int MIN_RESERVED = 32;
  private static final Duration BACKOFF = Duration.ofMillis(200);

  private final Descriptors descriptors;

  public AcceptPause(Descriptors descriptors) {
    this.descriptors = descriptors;
  }

  /**
   * Returns whether the next connection may be accepted. Sleeps briefly before it returns false.
   */
  public boolean allowsNext() throws InterruptedException {
    long most = descriptors.most();
    long open = descriptors.open();
    boolean allowed = open <= most - Math.max(MIN_RESERVED, most / RESERVED_DIVISOR);
    if (!allowed) {
      backOff(open + " of " + most + " file descriptors are in use");
    }
    return allowed;
  }

  /** Sleeps briefly after a failed accept, because an immediate retry would fail in a busy loop. */
  public void refused(IOException failure) throws InterruptedException {
    backOff(String.valueOf(failure.getMessage()));
  }

  private void backOff(String why) throws InterruptedException {

    LogCode.PEER_ACCEPT_PAUSED.log("the peer port has paused accepting connections: {}", why);
    Thread.sleep(BACKOFF);
  }
}

package org.alphadelta.actor.peer;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.alphadelta.actor.RateLimitedLog;
import org.alphadelta.core.MonotonicClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops accepting connections while the process has few file descriptors left: those belong to its
 * stores and to the peers that it dials. One line a minute says so.
 */
final class AcceptPause {
  /** Port to the file descriptors of this process. */
  interface Descriptors {
    long open();

    long most();

    /** Those of this process; without limit where the system does not tell. */
    static Descriptors ofProcess() {
      return ManagementFactory.getOperatingSystemMXBean()
              instanceof UnixOperatingSystemMXBean system
          ? new Descriptors() {
            @Override
            public long open() {
              try {
                return system.getOpenFileDescriptorCount();
              } catch (InternalError e) {
                return most(); // counting takes a descriptor, and there is none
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

  /** One in so many descriptors is kept for files and dialed connections, and never fewer than. */
  private static final int KEPT_PART = 8;

  private static final int KEPT_LEAST = 32;
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
  private static final Logger LOG = LoggerFactory.getLogger(AcceptPause.class);

  private final Descriptors descriptors;
  private final RateLimitedLog said;

  AcceptPause(Descriptors descriptors, MonotonicClock clock) {
    this.descriptors = descriptors;
    this.said = new RateLimitedLog(clock);
  }

  /** Whether the next connection may be accepted; if not, it has rested before it says so. */
  boolean allowsNext() throws InterruptedException {
    long most = descriptors.most();
    long open = descriptors.open();
    boolean allowed = open <= most - Math.max(KEPT_LEAST, most / KEPT_PART);
    if (!allowed) {
      rest(open + " of " + most + " file descriptors are in use");
    }
    return allowed;
  }

  /** The system has refused a connection, and would refuse the next as fast as it is asked. */
  void refused(IOException failure) throws InterruptedException {
    rest(String.valueOf(failure.getMessage()));
  }

  private void rest(String why) throws InterruptedException {
    if (said.isDue()) {
      LOG.warn("the peer port accepts no connections: {}", why);
    }
    Thread.sleep(LOOK_AGAIN);
  }
}

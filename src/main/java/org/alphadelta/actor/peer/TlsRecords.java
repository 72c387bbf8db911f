package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.function.LongFunction;
import org.alphadelta.wire.Cost;

/**
 * Charges a connection's incoming TLS records (RFC 8446, 5.1) to the peer's CPU budget. This covers
 * records that contain no frame, such as key updates. Not thread-safe.
 *
 * <p>A peer that is over budget waits first and is charged afterwards. Otherwise it could reconnect
 * repeatedly and run up a debt that all untrusted peers would share.
 */
final class TlsRecords {
  /**
   * The number of TLS records whose CPU cost is charged to the peer at once. An honest peer seldom
   * reaches it, and the amount of uncharged work stays small.
   */
  static final int PAID_TOGETHER = 64;

  static final int HEADER_BYTES = 5;

  private final LongFunction<Duration> charge;
  private int unpaid;
  private long unpaidNanos;
  private boolean paused;

  /**
   * Creates the counter. {@code charge} takes CPU time in nanoseconds and returns how long reading
   * must pause.
   */
  TlsRecords(LongFunction<Duration> charge) {
    this.charge = charge;
  }

  /** Counts a record whose size includes its header. Returns how long reading must pause. */
  Duration add(int bytes) {
    unpaidNanos += Cost.recordNanos(bytes - HEADER_BYTES);
    if (++unpaid < PAID_TOGETHER) {
      return Duration.ZERO;
    }
    Duration pause = charge.apply(0);
    paused = !pause.isZero();
    if (!paused) {
      pay();
    }
    return pause;
  }

  boolean isPaused() {
    return paused;
  }

  void pauseOver() {
    paused = false;
    pay();
  }

  private void pay() {
    Duration unused = charge.apply(unpaidNanos);
    unpaid = 0;
    unpaidNanos = 0;
  }
}

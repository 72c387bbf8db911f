package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.function.LongFunction;
import org.alphadelta.wire.Cost;

/**
 * Charges for the records of TLS that come in over one connection (RFC 8446, 5.1). Each is work,
 * also one that carries nothing for this node, such as an update of keys, and that no frame pays
 * for. A sender in debt waits first and is charged then: otherwise whoever hangs up and comes again
 * would pile up debts for all strangers. One thread at a time.
 */
final class TlsRecords {
  /**
   * Records are paid for together: an honest peer sends few and seldom waits, and nobody is charged
   * for much before it is done.
   */
  static final int PAID_TOGETHER = 64;

  static final int HEADER_BYTES = 5;

  private final LongFunction<Duration> charge;
  private int unpaid;
  private long unpaidNanos;
  private boolean paused;

  /** {@code charge} takes nanoseconds of work, and says how long to read nothing. */
  TlsRecords(LongFunction<Duration> charge) {
    this.charge = charge;
  }

  /** Counts a record of so many bytes, with its header; returns how long to take no other. */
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

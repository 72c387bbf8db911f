package org.alphadelta.node.p2p.socket;

import java.time.Duration;
import java.util.function.LongFunction;
import org.alphadelta.protocol.wire.Cost;

/**
 * Charges the time for decrypting a connection's TLS records (RFC 8446, 5.1) to the peer's CPU
 * budget. This also covers records without application data, such as key updates. Not thread-safe.
 *
 * <p>If the peer is already over its budget, reading pauses first and the records are charged after
 * the pause. All untrusted peers share one budget. If the charge came first, a peer could skip each
 * pause by reconnecting and overdraw the shared budget without limit.
 */
public final class TlsRecords {
  /**
   * TLS records are charged to the peer's CPU budget in batches of this size. A batch is small
   * enough that a peer can cause only a little work before it is charged.
   */
  public static final int PAID_TOGETHER = 64;

  public static final int HEADER_BYTES = 5;

  private final LongFunction<Duration> charge;
  private int unpaid;
  private long unpaidNanos;
  private boolean paused;

  /**
   * Creates the counter of TLS records. {@code charge} charges CPU time in nanoseconds to the
   * peer's budget, and returns how long reading from the peer must pause.
   */
  public TlsRecords(LongFunction<Duration> charge) {
    this.charge = charge;
  }

  /**
   * Counts a received TLS record against the peer's CPU budget. Returns how long reading from the
   * peer must pause.
   *
   * @param bytes the size of the record, including its header
   */
  public Duration chargeRecord(int bytes) {
    unpaidNanos += Cost.tlsRecordNanos(bytes - HEADER_BYTES);
    if (++unpaid < PAID_TOGETHER) {
      return Duration.ZERO;
    }
    Duration pause = charge.apply(0);
    paused = !pause.isZero();
    if (!paused) {
      chargeUnpaidRecords();
    }
    return pause;
  }

  public boolean isPaused() {
    return paused;
  }

  public void onPauseOver() {
    paused = false;
    chargeUnpaidRecords();
  }

  private void chargeUnpaidRecords() {
    Duration unused = charge.apply(unpaidNanos);
    unpaid = 0;
    unpaidNanos = 0;
  }
}

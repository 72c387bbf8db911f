package org.alphadelta.wire;

import java.time.Duration;

/**
 * The worst-case work that one message causes, counted in signature checks, disk reads and synced
 * disk writes. The time estimates are for a slow machine, so peer budgets never underestimate the
 * load.
 */
public record Cost(int checks, int reads, int writes) {
  /** The fixed cost of a frame: decoding, dispatching and one actor step. */
  public static final Duration FRAME = Duration.ofNanos(100_000);

  public static final Duration CHECK = Duration.ofNanos(80_000);
  public static final Duration READ = Duration.ofNanos(80_000);
  public static final Duration WRITE = Duration.ofNanos(900_000);

  /** The cost of one received byte, which is decrypted, decoded, hashed and possibly logged. */
  public static final Duration BYTE = Duration.ofNanos(100);

  /** The cost of one byte of a response, which is read, encoded and encrypted. */
  public static final Duration BYTE_OF_ANSWER = Duration.ofNanos(25);

  /**
   * The cost of a handshake, including TLS and the signatures of the certificate and the
   * transcript.
   */
  public static final Duration HANDSHAKE = Duration.ofMillis(8);

  /** The maximum content size of a TLS record (RFC 8446, 5.1). */
  private static final int FULL_RECORD = 1 << 14;

  /** The fixed cost of decrypting and dispatching one TLS record. */
  private static final Duration RECORD = Duration.ofNanos(150_000);

  static final Cost NOTHING = new Cost(0, 0, 0);

  /**
   * Returns the CPU time charged for a TLS record on top of its content. Full records are free.
   * Shorter records cost more, so a peer cannot flood the node with tiny records, empty records or
   * key updates.
   */
  public static long recordNanos(int length) {
    return RECORD.toNanos() * Math.max(0, FULL_RECORD - length) / FULL_RECORD;
  }

  static Cost checks(int checks) {
    return new Cost(checks, 0, 0);
  }

  static Cost reads(int reads) {
    return new Cost(0, reads, 0);
  }

  /** Returns the cost of a message that is verified and then appended to the consensus log. */
  static Cost logged(int checks) {
    return new Cost(checks, 0, 1);
  }

  /** Returns the CPU time for a message with this many items. */
  long nanos(int items) {
    return FRAME.toNanos()
        + items * (checks * CHECK.toNanos() + reads * READ.toNanos() + writes * WRITE.toNanos());
  }
}

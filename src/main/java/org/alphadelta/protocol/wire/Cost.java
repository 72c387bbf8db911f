package org.alphadelta.protocol.wire;

import java.time.Duration;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;

/**
 * The worst-case work that one peer message causes, counted in signature checks, disk reads and
 * synced disk writes. It is converted to CPU time and charged to the sender's budget. The
 * conversion assumes a slow machine, so that the load is never underestimated.
 */
public record Cost(int checks, int reads, int writes) {
  /**
   * The estimated CPU time that every received frame takes, whatever its content: decoding,
   * dispatching and handling one actor message.
   */
  public static final Duration FRAME = Duration.ofNanos(100_000);

  public static final Duration CHECK = Duration.ofNanos(80_000);
  public static final Duration READ = Duration.ofNanos(80_000);
  public static final Duration WRITE = Duration.ofNanos(900_000);

  /**
   * The estimated CPU time per received byte, for decrypting, decoding, hashing and possibly
   * logging it.
   */
  public static final Duration BYTE = Duration.ofNanos(100);

  /**
   * The estimated CPU time per byte of a response that this node sends, for reading, encoding and
   * encrypting it.
   */
  public static final Duration BYTE_OF_ANSWER = Duration.ofNanos(25);

  /**
   * The estimated CPU time for setting up one peer connection: the TLS handshake, and the
   * signatures of adn's own handshake.
   */
  public static final Duration HANDSHAKE = Duration.ofMillis(8);

  /** The maximum content size of a TLS record (RFC 8446, 5.1). */
  private static final int FULL_RECORD = 1 << 14;

  /** The estimated CPU time for decrypting and dispatching one TLS record, whatever its size. */
  private static final Duration RECORD = Duration.ofNanos(150_000);

  /** The least bytes of a signature with its key. */
  private static final int SIGNED_BYTES = Signature.LENGTH + PublicKey.LENGTH;

  static final Cost NOTHING = new Cost(0, 0, 0);

  /**
   * Returns the CPU time to charge to a peer for a TLS record, in addition to the charge per byte.
   * The extra charge is zero for a full-size record and grows as the record gets shorter. This
   * keeps a peer from flooding the node with tiny records, empty records or key updates.
   */
  public static long tlsRecordNanos(int length) {
    return RECORD.toNanos() * Math.max(0, FULL_RECORD - length) / FULL_RECORD;
  }

  /** Returns the CPU time for receiving and decoding this many bytes. */
  public static long decodingNanos(long bytes) {
    return bytes * BYTE.toNanos();
  }

  /**
   * Returns the CPU time for decoding this many bytes, and for verifying all that they can sign.
   */
  public static long verifyingNanos(long bytes) {
    return decodingNanos(bytes) + bytes / SIGNED_BYTES * CHECK.toNanos();
  }

  static Cost checks(int checks) {
    return new Cost(checks, 0, 0);
  }

  static Cost reads(int reads) {
    return new Cost(0, reads, 0);
  }

  /**
   * Returns the cost of a message that needs {@code checks} signature checks and one write, with
   * fsync, to the consensus write-ahead log.
   */
  static Cost checksAndLogWrite(int checks) {
    return new Cost(checks, 0, 1);
  }

  /**
   * Returns the estimated CPU time for a message that has {@code items} items, such as
   * transactions, each of which causes this amount of work.
   */
  long nanos(int items) {
    return FRAME.toNanos()
        + items * (checks * CHECK.toNanos() + reads * READ.toNanos() + writes * WRITE.toNanos());
  }
}

package org.alphadelta.inspect.read;

import java.nio.ByteBuffer;

/**
 * A key of Akka Persistence's LevelDB plugin (2.8.5, class {@code
 * akka.persistence.journal.leveldb.Key}), 20 bytes: a number for the persistence id (4), sequence
 * number (8), mapping id (4), four zero bytes. Id 1 maps numbers to persistence ids, sequence 0
 * holds the highest sequence number, mapping id 1 marks a deletion.
 */
public record AkkaKey(int stream, long sequence, int mapping) {
  static final int BYTES = 20;
  private static final int NAMES = 1;

  /** What the entry of a key holds. */
  public enum Kind {
    /** The persistence id with number {@link #mapping}. */
    NAME,
    /** The highest sequence number of a stream. */
    COUNTER,
    RECORD,
    /** A mark that a record was deleted, or what this layout does not have. */
    DELETION
  }

  public static AkkaKey of(byte[] key) {
    if (key.length != BYTES) {
      throw new IllegalArgumentException("a key of " + key.length + " bytes, expected " + BYTES);
    }
    ByteBuffer in = ByteBuffer.wrap(key);
    return new AkkaKey(in.getInt(), in.getLong(), in.getInt());
  }

  /** The key of a stream's record. */
  public static byte[] record(int stream, long sequence) {
    return ByteBuffer.allocate(BYTES).putInt(stream).putLong(sequence).array();
  }

  /** The key that maps a number to a stream's name. */
  public static byte[] name(int stream) {
    return ByteBuffer.allocate(BYTES).putInt(NAMES).putLong(0).putInt(stream).array();
  }

  public Kind kind() {
    if (stream == NAMES) {
      return Kind.NAME;
    } else if (sequence == 0) {
      return Kind.COUNTER;
    }
    return mapping == 0 ? Kind.RECORD : Kind.DELETION;
  }
}

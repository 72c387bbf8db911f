package org.alphadelta.journal.inspect.read;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A key of Akka Persistence's LevelDB plugin (2.8.5, class {@code
 * akka.persistence.journal.leveldb.Key}). It has 20 bytes: the number that Akka assigned to the
 * stream (4), the sequence number (8), a mapping id (4) and four zero bytes.
 *
 * <p>Some values are special. Keys with stream number 1 map stream numbers to stream names
 * (persistence ids). A key with sequence number 0 holds its stream's highest sequence number. In
 * any other key, mapping id 1 marks the record as deleted.
 */
public record AkkaKey(int stream, long sequence, int mapping) {
  static final int BYTES = 20;
  private static final int NAMES = 1;

  /** The number that Akka assigns to the first stream. Later streams follow without gaps. */
  public static final int FIRST_STREAM = 10;

  /** The kind of value that is stored under a key. */
  public enum Kind {
    /**
     * A key under which a stream's name (persistence id) is stored. The key's {@link #mapping}
     * field holds the number of that stream.
     */
    NAME,
    /** The highest sequence number of a stream. */
    COUNTER,
    RECORD,
    /** A deletion mark, or an unknown kind of entry. */
    DELETION
  }

  public static AkkaKey of(byte[] key) {
    checkArgument(
        key.length == BYTES, "found a journal key of %s bytes, expected %s", key.length, BYTES);
    ByteBuffer in = ByteBuffer.wrap(key);
    return new AkkaKey(in.getInt(), in.getLong(), in.getInt());
  }

  /** Returns whether these bytes are the key of a stream's name, counter or record. */
  static boolean isNameCounterOrRecordKey(byte[] bytes) {
    if (bytes.length != BYTES) {
      return false;
    }
    AkkaKey key = of(bytes);
    return key.stream == NAMES
        ? key.mapping >= FIRST_STREAM && Arrays.equals(bytes, encodeNameKey(key.mapping))
        : key.stream >= FIRST_STREAM
            && key.sequence >= 0
            && Arrays.equals(bytes, encodeRecordKey(key.stream, key.sequence));
  }

  /** Returns the key of a stream's record. */
  public static byte[] encodeRecordKey(int stream, long sequence) {
    return ByteBuffer.allocate(BYTES).putInt(stream).putLong(sequence).array();
  }

  /** Returns the key that maps a stream's number to its name. */
  public static byte[] encodeNameKey(int stream) {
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

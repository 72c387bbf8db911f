package org.alphadelta.storage.leveldb;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * The header of a write batch in LevelDB's log. Its {@code count} changes are numbered
 * consecutively from {@code sequence}. Source: LevelDB's write_batch.cc.
 */
record LevelBatch(long sequence, long count) {
  static final int HEADER = Long.BYTES + Integer.BYTES;

  private static final int DELETION = 0;
  private static final int VALUE = 1;

  /** Receives one put or deletion from a LevelDB write batch. The value is empty for a deletion. */
  interface Changes {
    void accept(byte[] key, long sequence, Optional<byte[]> value);
  }

  /**
   * Parses the header of a batch.
   *
   * @throws IllegalArgumentException if the batch is too short
   */
  static LevelBatch parseHeader(byte[] batch) {
    checkArgument(batch.length >= HEADER, "a write batch is too short: %s bytes", batch.length);
    ByteBuffer header = ByteBuffer.wrap(batch).order(ByteOrder.LITTLE_ENDIAN);
    return new LevelBatch(header.getLong(), Integer.toUnsignedLong(header.getInt()));
  }

  /** Returns the sequence number of the first change after this batch. */
  long nextSequence() {
    return sequence + count;
  }

  void forEachChange(byte[] batch, Changes changes) {
    LevelInput in = new LevelInput(batch, HEADER);
    long at = sequence;
    while (in.hasMore()) {
      int kind = in.readBytes(1)[0];
      byte[] key = in.readLengthPrefixed();
      changes.accept(
          key,
          at++,
          switch (kind) {
            case VALUE -> Optional.of(in.readLengthPrefixed());
            case DELETION -> Optional.empty();
            default ->
                throw new IllegalArgumentException(
                    "a write batch has a change of unknown kind " + kind);
          });
    }
    if (at != nextSequence()) {
      throw new IllegalArgumentException(
          "a write batch has " + (at - sequence) + " changes, but its header says " + count);
    }
  }
}

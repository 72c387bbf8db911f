package org.alphadelta.store.leveldb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A write batch as LevelDB logs it: its first change has number {@code sequence}, each further one
 * the next. Source: LevelDB's write_batch.cc.
 */
record LevelBatch(long sequence, long count) {
  static final int HEADER = Long.BYTES + Integer.BYTES;

  private static final int DELETION = 0;
  private static final int VALUE = 1;

  /** Receives a change; empty for a deletion. */
  interface Changes {
    void take(byte[] key, long sequence, Optional<byte[]> value);
  }

  /** The header of a batch; fewer bytes are an {@link IllegalArgumentException}. */
  static LevelBatch of(byte[] batch) {
    if (batch.length < HEADER) {
      throw new IllegalArgumentException("a batch of " + batch.length + " bytes");
    }
    ByteBuffer header = ByteBuffer.wrap(batch).order(ByteOrder.LITTLE_ENDIAN);
    return new LevelBatch(header.getLong(), Integer.toUnsignedLong(header.getInt()));
  }

  /** The number of the first change after this batch. */
  long next() {
    return sequence + count;
  }

  void visit(byte[] batch, Changes changes) {
    LevelInput in = new LevelInput(batch, HEADER);
    long at = sequence;
    while (in.hasMore()) {
      int kind = in.take(1)[0];
      byte[] key = in.prefixed();
      changes.take(
          key,
          at++,
          switch (kind) {
            case VALUE -> Optional.of(in.prefixed());
            case DELETION -> Optional.empty();
            default -> throw new IllegalArgumentException("a change of unknown kind " + kind);
          });
    }
    if (at != next()) {
      throw new IllegalArgumentException(
          "a batch of " + (at - sequence) + " changes that says " + count);
    }
  }
}

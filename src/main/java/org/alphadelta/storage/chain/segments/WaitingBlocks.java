package org.alphadelta.storage.chain.segments;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * The small blocks between the end of the {@link Segments} and the head. Each is in the LevelDB
 * batch that commits it, so that one sync is enough (docs/design.md#small-blocks).
 *
 * <p>The records form a ring, so they need no deletion, and a reader of a running node's files can
 * fetch them together with the head. A record holds the height (8 bytes), the length of the
 * {@linkplain SegmentRecord#encodeSummary summary} (4 bytes), the summary and the transactions.
 */
public final class WaitingBlocks {
  /** A block whose height is a multiple of this never waits, so no slot in use is overwritten. */
  static final int SLOTS = 32;

  /** About 90 transfers. LevelDB would spend more time on a larger block than a sync takes. */
  static final int MAX_BYTES = 24 << 10;

  private static final int PREFIX = Long.BYTES + Integer.BYTES;

  private WaitingBlocks() {}

  static boolean canDeferSegmentWrite(long height, SegmentRecord record) {
    return height % SLOTS != 0 && SegmentFile.sizeOf(record) <= MAX_BYTES;
  }

  static byte[] key(long height) {
    return BlockKeys.waitingBlock(height % SLOTS);
  }

  public static List<byte[]> keys() {
    return LongStream.range(1, SLOTS).mapToObj(WaitingBlocks::key).toList();
  }

  public static void put(WriteBatch batch, long height, SegmentRecord record) {
    Bytes summary = record.encodeSummary();
    byte[] value = new byte[PREFIX + summary.length() + record.transactions().length()];
    ByteBuffer.wrap(value).putLong(height).putInt(summary.length());
    summary.copyTo(value, PREFIX);
    record.transactions().copyTo(value, PREFIX + summary.length());
    batch.put(key(height), value);
  }

  /**
   * Reads the blocks above {@code written}, up to the head.
   *
   * @throws StoreDamage if one is missing
   */
  static List<SegmentRecord> read(
      Path directory, Function<byte[], Optional<byte[]>> database, long written) {
    long head = database.apply(BlockKeys.HEAD).map(BlockKeys::decodeNumber).orElse(written);
    List<SegmentRecord> records = new ArrayList<>();
    for (long height = written + 1; height <= head; height++) {
      byte[] value = database.apply(key(height)).orElse(new byte[0]);
      if (value.length < PREFIX || BlockKeys.decodeNumber(value) != height) {
        throw CheckedRecords.damageError(directory, BlockKeys.block(height), "is missing");
      }
      int split = PREFIX + ByteBuffer.wrap(value).getInt(Long.BYTES);
      records.add(
          SegmentRecord.decode(
              Bytes.copyOfRange(value, PREFIX, split),
              Bytes.copyOfRange(value, split, value.length)));
    }
    return List.copyOf(records);
  }
}

package org.alphadelta.storage.conversion;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.RecordAudit;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Finds a record that {@link BlocksToSegments} will need, but that a store has lost together with
 * its witness. It must see all records, in the order of their keys.
 */
final class OldRecordCount {
  private record Run(long first, long last) {}

  /** For each kind of numbered record, the last run of consecutive numbers. */
  private final Map<Byte, Run> runs = new HashMap<>();

  private final Map<Bytes, byte[]> singles = new HashMap<>();

  private OldRecordCount() {}

  /** Like {@link RecordAudit#check}, and also finds such a lost record. */
  static LevelFiles.Report audit(Path directory, Runnable onRecord) {
    OldRecordCount count = new OldRecordCount();
    LevelFiles.Report report =
        RecordAudit.check(
            directory,
            (key, content) -> {
              count.add(key, content);
              onRecord.run();
            });
    if (!report.damages().isEmpty()) {
      return report;
    }
    return new LevelFiles.Report(
        count.findMissing().stream()
            .map(key -> CheckedRecords.damageError(directory, key, "is missing").what())
            .map(what -> new LevelFiles.Damage(directory, 0, what))
            .toList(),
        report.torn());
  }

  private void add(byte[] key, byte[] content) {
    if (BlockKeys.isSingleton(key)) {
      singles.put(Bytes.of(key), content);
    } else if (key.length == 1 + Long.BYTES) {
      long number = ByteBuffer.wrap(key).getLong(1);
      runs.merge(
          key[0],
          new Run(number, number),
          (run, next) -> run.last() + 1 == number ? new Run(run.first(), number) : next);
    }
  }

  /** Returns the key of a missing record. A new or converted store misses none. */
  private Optional<byte[]> findMissing() {
    if (singles.containsKey(Bytes.of(BlockKeys.SEGMENTS))
        || !singles.containsKey(Bytes.of(BlockKeys.ORIGIN))) {
      return Optional.empty();
    }
    long head = number(BlockKeys.HEAD);
    long firstHeader = number(BlockKeys.PRUNED_HEADERS) + 1;
    long slots = Math.min(number(OldKeys.PRUNED_TRANSACTIONS), BlocksToSegments.RING_SLOTS);
    return findGap(BlockKeys::block, number(BlockKeys.PRUNED) + 1, head)
        .or(() -> findGap(BlockKeys::header, firstHeader, head))
        .or(() -> findGap(BlockKeys::subtrees, firstHeader, head))
        .or(() -> findGap(OldKeys::prunedTransaction, 0, slots - 1));
  }

  private Optional<byte[]> findGap(LongFunction<byte[]> keys, long first, long last) {
    Run run = runs.get(keys.apply(0)[0]);
    long missing = run == null || run.last() < last ? last : Math.min(last, run.first() - 1);
    return missing < first ? Optional.empty() : Optional.of(keys.apply(missing));
  }

  private long number(byte[] key) {
    byte[] value = singles.get(Bytes.of(key));
    return value == null ? 0 : BlockKeys.decodeNumber(value);
  }
}

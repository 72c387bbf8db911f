package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.chain.records.BlockKeys;

/**
 * Finds a record that {@link BlockConversion} will need, but that a store has lost together with
 * its witness. It must see all records, in the order of their keys.
 */
final class OldRecordCount {
  private record Run(long first, long last) {}

  /** For each kind of numbered record, the last run of consecutive numbers. */
  private final Map<Byte, Run> runs = new HashMap<>();

  private final Map<Bytes, byte[]> singles = new HashMap<>();

  void add(byte[] key, byte[] content) {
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
  Optional<byte[]> findMissing() {
    if (singles.containsKey(Bytes.of(BlockKeys.SEGMENTS))
        || !singles.containsKey(Bytes.of(BlockKeys.ORIGIN))) {
      return Optional.empty();
    }
    long head = number(BlockKeys.HEAD);
    long firstHeader = number(BlockKeys.PRUNED_HEADERS) + 1;
    long slots = Math.min(number(BlockKeys.PRUNED_TRANSACTIONS), PrunedIds.REMEMBERED);
    return findGap(BlockKeys::block, number(BlockKeys.PRUNED) + 1, head)
        .or(() -> findGap(BlockKeys::header, firstHeader, head))
        .or(() -> findGap(BlockKeys::subtrees, firstHeader, head))
        .or(() -> findGap(BlockKeys::prunedTransaction, 0, slots - 1));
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

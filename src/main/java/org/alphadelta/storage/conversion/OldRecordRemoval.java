package org.alphadelta.storage.conversion;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.BlockRecords;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.leveldb.OtherPrograms;
import org.iq80.leveldb.WriteBatch;

/** Deletes the records that {@link BlocksToSegments} has copied, and the old indexes. */
final class OldRecordRemoval extends StoreStep {
  private static final int KEYS_PER_BATCH = 4096;

  /** Deleting takes space until LevelDB compacts, so that is done after this many batches. */
  private static final int BATCHES_PER_COMPACTION = 64;

  OldRecordRemoval(StoreFiles store) {
    super(store);
  }

  @Override
  boolean isDue(Predicate<byte[]> has) {
    return has.test(OldKeys.CONVERTING);
  }

  @Override
  public long measureBytesToWrite(Progress progress) {
    return 0;
  }

  /** An earlier process has written the segments, and they are about to be the only copy. */
  @Override
  public void check(Progress progress) {
    OtherPrograms.requireClosed(folder());
    progress.report("verifying segments", 0, 0);
    store.audit(file -> false).requireUndamaged();
  }

  @Override
  public void run(Disk disk, Progress progress) {
    try (CheckedRecords database = openDatabase(disk)) {
      new Removal(database).removeOldRecords(progress);
    }
  }

  private record Removal(CheckedRecords database) {
    void removeOldRecords(Progress progress) {
      long pruned = readNumber(database, BlockKeys.PRUNED);
      long base = readNumber(database, BlockKeys.PRUNED_HEADERS);
      Set<Bytes> kept = keysOfKeptBlocks(pruned);
      List<byte[]> starts =
          new ArrayList<>(
              List.of(
                  BlockKeys.block(pruned + 1),
                  BlockKeys.header(base + 1),
                  BlockKeys.subtrees(base + 1)));
      starts.addAll(OldKeys.INDEXES);
      for (int i = 0; i < starts.size(); i++) {
        Optional<Bytes> next = Optional.of(Bytes.of(starts.get(i)));
        while (next.isPresent()) {
          progress.report("freeing the space of the old records", i, starts.size());
          next = deleteAndCompactFrom(next.get(), kept);
        }
      }
      database.commit(
          batch -> {
            OldKeys.MARKS.forEach(batch::delete);
            return putSegmentsEndRecord(batch.delete(OldKeys.CONVERTING));
          });
    }

    /** Returns the keys of the headers and index entries of the blocks that pruning has spared. */
    private Set<Bytes> keysOfKeptBlocks(long pruned) {
      BlockRecords records = new BlockRecords(database::get, database::reportDamagedRecord);
      Set<Bytes> kept = new HashSet<>();
      for (long height = findNextBlockHeight(1);
          height <= pruned;
          height = findNextBlockHeight(height + 1)) {
        Bytes encoded =
            records.unpack(height, records.readRequired(BlockKeys.block(height)).toArray(), false);
        Block block = CommittedBlock.CODEC.decode(encoded).orThrow().block();
        kept.add(Bytes.of(BlockKeys.header(height)));
        kept.add(Bytes.of(BlockKeys.heightOf(block.hash())));
        block
            .transactions()
            .forEach(signed -> kept.add(Bytes.of(BlockKeys.transaction(signed.id()))));
      }
      return kept;
    }

    private long findNextBlockHeight(long from) {
      Bytes first = Bytes.of(BlockKeys.block(from));
      return database.listKeys(first.slice(0, 1), first, 1).stream()
          .map(key -> BlockKeys.decodeNumber(key.slice(1, key.length()).toArray()))
          .findFirst()
          .orElse(Long.MAX_VALUE);
    }

    /**
     * Removes records of one kind and frees their space. Returns where to go on, if any are left.
     */
    private Optional<Bytes> deleteAndCompactFrom(Bytes first, Set<Bytes> kept) {
      Bytes next = first;
      for (int i = 0; i < BATCHES_PER_COMPACTION; i++) {
        List<Bytes> keys = database.listKeys(first.slice(0, 1), next, KEYS_PER_BATCH);
        if (keys.isEmpty()) {
          database.compact(first.toArray(), new byte[] {(byte) (first.at(0) + 1)});
          return Optional.empty();
        }
        database.commit(
            batch -> {
              keys.stream()
                  .filter(key -> !kept.contains(key))
                  .map(Bytes::toArray)
                  .forEach(batch::delete);
              return putSegmentsEndRecord(batch);
            });
        next = Bytes.join(List.of(keys.getLast(), Bytes.of((byte) 0)));
      }
      database.compact(first.toArray(), next.toArray());
      return Optional.of(next);
    }

    /** An audit must find a database's last change, and a compaction would drop a deletion. */
    private WriteBatch putSegmentsEndRecord(WriteBatch batch) {
      return batch.put(BlockKeys.SEGMENTS, database.get(BlockKeys.SEGMENTS).orElseThrow());
    }
  }
}

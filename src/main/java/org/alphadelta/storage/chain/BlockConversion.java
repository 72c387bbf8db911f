package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.segments.SegmentRecord;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelLog;
import org.iq80.leveldb.WriteBatch;

/**
 * Moves the blocks that 0.2.0 or 0.3.0 kept in LevelDB to {@link Segments}, with every certificate.
 * One batch commits the segments, after they are synced and read back. After a crash before it, the
 * segments that are complete are kept. After it, only the removal of the old records is repeated.
 */
record BlockConversion(Disk disk, CheckedRecords database, BlockReader blocks) {
  private static final int APPEND_BYTES = 4 << 20;
  private static final int KEYS_PER_BATCH = 4096;

  /** Deleting takes space until LevelDB compacts, so that is done after this many batches. */
  private static final int BATCHES_PER_COMPACTION = 64;

  /** At least what a segment or an index adds to the value of an old record, in bytes. */
  private static final int FRAMING = 32;

  /** Receives how far a step has come. It is called often. */
  interface Progress {
    /** {@code total} is 0 if it is not known. */
    void report(String step, long done, long total);
  }

  /** Returns whether opening a closed store would convert it, or finish doing so. */
  static boolean isDue(Path directory) {
    Set<Bytes> present =
        StoredBlocks.readValues(
                directory, List.of(BlockKeys.HEAD, BlockKeys.SEGMENTS, BlockKeys.CONVERTING))
            .keySet();
    return present.equals(Set.of(Bytes.of(BlockKeys.HEAD)))
        || present.contains(Bytes.of(BlockKeys.CONVERTING));
  }

  /**
   * Reads a closed store, and returns the size of its future segments and indexes, which are not
   * compressed.
   */
  static long estimateConvertedBytes(Path directory, Runnable onRecord) {
    AtomicLong bytes = new AtomicLong();
    LevelEntries.walk(
        directory,
        LevelLog.Content.OF_PEERS,
        new LevelEntries.Range(BlockKeys.block(0), BlockKeys.committeeChange(0)),
        entry -> {
          entry.value().ifPresent(value -> bytes.addAndGet(value.length + FRAMING));
          onRecord.run();
          return true;
        });
    return bytes.get();
  }

  /** Does whatever is left of the conversion, and returns whether anything was. */
  boolean run(Progress progress) {
    if (database.get(BlockKeys.SEGMENTS).isEmpty()) {
      database.get(BlockKeys.ORIGIN).ifPresent(genesis -> copyBlocks(Hash.of(genesis), progress));
    }
    if (database.get(BlockKeys.CONVERTING).isEmpty()) {
      return false;
    }
    removeOldRecords(progress);
    return true;
  }

  private void copyBlocks(Hash genesis, Progress progress) {
    Segments segments = blocks.segments();
    long base = blocks.readNumber(BlockKeys.PRUNED_HEADERS);
    long head = blocks.readNumber(BlockKeys.HEAD);
    if (!tryResume(genesis, base, progress)) {
      segments.delete(segments.listFirstHeights());
      segments.load(Segments.End.emptyAfter(genesis, base));
    }
    long resumed = segments.end().height();
    progress.report("copying blocks", resumed - base, head - base);
    List<SegmentRecord> records = new ArrayList<>();
    long bytes = 0;
    for (long height = resumed + 1; height <= head; height++) {
      records.add(readLegacyBlock(height));
      bytes +=
          records.getLast().encodeSummary().length() + records.getLast().transactions().length();
      if (height == head
          || bytes >= APPEND_BYTES
          || records.size() >= Math.max(Segments.FIRST_BLOCKS, height / 2)) {
        segments.makeVisibleToReaders(segments.write(records, Retention.MAX_SEGMENT_BLOCKS));
        records.clear();
        bytes = 0;
        progress.report("copying blocks", height - base, head - base);
      }
    }
    for (StoreDamage damage : findSegmentDamageAbove(resumed, progress)) {
      throw damage;
    }
    progress.report("copying the ids of pruned transactions", 0, 1);
    PrunedIds.convertFromLevelDb(disk, database.directory(), database::get);
    database.commit(
        batch ->
            batch
                .put(BlockKeys.SEGMENTS, segments.end().encode())
                .put(BlockKeys.WINDOW, CertificateWindow.emptyAfter(head).encode())
                .put(BlockKeys.CONVERTING, new byte[0]));
  }

  /**
   * Goes on after the segments of an earlier attempt, so that a service manager that limits the
   * time of a start cannot prevent the conversion. The last file may not be synced, and is written
   * again.
   *
   * @return false if there are no such segments, or if they are damaged or have other blocks
   */
  private boolean tryResume(Hash genesis, long base, Progress progress) {
    Segments segments = blocks.segments();
    List<Long> firsts = segments.listFirstHeights();
    if (firsts.size() < 2 || firsts.getFirst() != base + 1) {
      return false;
    }
    long last = firsts.getLast() - 1;
    segments.load(Segments.End.emptyAfter(genesis, last));
    segments.truncateUncommitted();
    return findSegmentDamageAbove(base, progress).isEmpty()
        && segments.read(last, true).equals(readLegacyBlock(last));
  }

  private List<StoreDamage> findSegmentDamageAbove(long height, Progress progress) {
    AtomicLong files = new AtomicLong();
    return blocks
        .segments()
        .findDamage(
            height,
            file -> {
              progress.report("verifying segments", files.getAndIncrement(), 0);
              return true;
            });
  }

  /** A pruned block may still have its header. Nobody reads the rest of such a record. */
  private SegmentRecord readLegacyBlock(long height) {
    BlockRecords old = blocks.records();
    BlockRecords.Body body =
        height > blocks.readNumber(BlockKeys.PRUNED)
            ? old.splitRecord(height, old.readRequired(BlockKeys.block(height)).toArray())
            : new BlockRecords.Body(Bytes.EMPTY, Bytes.EMPTY);
    Bytes newAccounts =
        body.transactions().isEmpty()
            ? Bytes.EMPTY
            : database.get(BlockKeys.newAccounts(height)).map(Bytes::of).orElse(Bytes.EMPTY);
    return new SegmentRecord(
        old.readRequired(BlockKeys.header(height)),
        old.readRequired(BlockKeys.subtrees(height)),
        newAccounts,
        body.certificate(),
        Bytes.EMPTY,
        body.transactions());
  }

  private void removeOldRecords(Progress progress) {
    long pruned = blocks.readNumber(BlockKeys.PRUNED);
    long base = blocks.readNumber(BlockKeys.PRUNED_HEADERS);
    Set<Bytes> kept = keysOfKeptBlocks(pruned);
    List<byte[]> starts =
        new ArrayList<>(
            List.of(
                BlockKeys.block(pruned + 1),
                BlockKeys.header(base + 1),
                BlockKeys.subtrees(base + 1)));
    starts.addAll(BlockKeys.OLD_INDEXES);
    for (int i = 0; i < starts.size(); i++) {
      Optional<Bytes> next = Optional.of(Bytes.of(starts.get(i)));
      while (next.isPresent()) {
        progress.report("freeing the space of the old records", i, starts.size());
        next = deleteAndCompactFrom(next.get(), kept);
      }
    }
    database.commit(
        batch -> {
          BlockKeys.OLD_MARKS.forEach(batch::delete);
          return putSegmentsEndRecord(batch.delete(BlockKeys.CONVERTING));
        });
  }

  /** Returns the keys of the headers and index entries of the blocks that pruning has spared. */
  private Set<Bytes> keysOfKeptBlocks(long pruned) {
    Set<Bytes> kept = new HashSet<>();
    for (long height = findNextBlockHeight(1);
        height <= pruned;
        height = findNextBlockHeight(height + 1)) {
      Block block =
          CommittedBlock.CODEC
              .decode(blocks.readEncodedBlock(height, false).orElseThrow())
              .orThrow()
              .block();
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

  /** Removes records of one kind and frees their space. Returns where to go on, if any are left. */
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
    return batch.put(BlockKeys.SEGMENTS, blocks.segments().end().encode());
  }
}

package org.alphadelta.storage.conversion;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.chain.BlockRecords;
import org.alphadelta.storage.chain.CertificateWindow;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.index.IndexEntry;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.segments.SegmentRecord;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelLog;
import org.alphadelta.storage.leveldb.OtherPrograms;

/**
 * Copies the blocks that 0.2.0 or 0.3.0 kept in LevelDB to {@link Segments}, with every
 * certificate. One batch commits the segments, after they are synced and read back. After a crash
 * before it, the segments that are complete are kept.
 */
final class BlocksToSegments extends StoreStep {
  /** The length of the ring in which those releases kept the ids of pruned transactions. */
  static final long RING_SLOTS = 1_000_000;

  private static final int APPEND_BYTES = 4 << 20;

  /** At least what a segment or an index adds to the value of an old record, in bytes. */
  private static final int FRAMING = 32;

  BlocksToSegments(StoreFiles store) {
    super(store);
  }

  @Override
  boolean isDue(Predicate<byte[]> has) {
    return has.test(BlockKeys.HEAD) && !has.test(BlockKeys.SEGMENTS);
  }

  /** Segments are not compressed. This includes the indexes, which the node builds afterwards. */
  @Override
  public long measureBytesToWrite(Progress progress) {
    Runnable counter = progress.createCounter("measuring records");
    AtomicLong bytes = new AtomicLong();
    LevelEntries.walk(
        folder(),
        LevelLog.Content.OF_PEERS,
        new LevelEntries.Range(BlockKeys.block(0), BlockKeys.committeeChange(0)),
        entry -> {
          entry.value().ifPresent(value -> bytes.addAndGet(value.length + FRAMING));
          counter.run();
          return true;
        });
    return Math.max(0, bytes.get() - new FileTree(new FileDisk(), store.segments()).bytes());
  }

  @Override
  public void check(Progress progress) {
    OtherPrograms.requireClosed(folder());
    OldRecordCount.audit(folder(), progress.createCounter("verifying records")).requireUndamaged();
    requireNoLaterSegments();
  }

  /**
   * Throws {@link StoreDamage} if a segment has blocks that LevelDB lacks. This step would delete
   * it, but it may be all that is left of them.
   */
  void requireNoLaterSegments() {
    long head = StoredBlocks.readHeight(folder());
    long copied = StoredBlocks.readValue(folder(), BlockKeys.block(head)).isPresent() ? head : 0;
    try (Segments segments = new Segments(ReadOnlyDisk.unbuffered(), store.segments())) {
      segments.requireNoneAbove(copied);
    }
  }

  @Override
  public void run(Disk disk, Progress progress) {
    requireNoLaterSegments();
    try (CheckedRecords database = openDatabase(disk);
        Segments segments = new Segments(disk, store.segments())) {
      BlockRecords old = new BlockRecords(database::get, database::reportDamagedRecord);
      new Copy(disk, database, old, segments).copyBlocks(progress);
    }
  }

  /** Durably copies the ring of pruned transactions. It may be repeated. */
  static void copyPrunedIds(Disk disk, Path store, Function<byte[], Optional<byte[]>> database) {
    long pruned = database.apply(BlockKeys.PRUNED).map(BlockKeys::decodeNumber).orElse(0L);
    if (pruned == 0) {
      return;
    }
    long count =
        database.apply(OldKeys.PRUNED_TRANSACTIONS).map(BlockKeys::decodeNumber).orElse(0L);
    UnaryOperator<byte[]> read =
        key ->
            database
                .apply(key)
                .orElseThrow(() -> CheckedRecords.damageError(store, key, "is missing"));
    Hash genesis = Hash.of(read.apply(BlockKeys.ORIGIN));
    // From its oldest slot on, the ring is in the order of heights.
    Iterator<IndexEntry> entries =
        LongStream.range(Math.max(0, count - RING_SLOTS), count)
            .mapToObj(slot -> Hash.of(read.apply(OldKeys.prunedTransaction(slot % RING_SLOTS))))
            .map(
                id ->
                    IndexEntry.ofTransaction(
                        id.bytes(),
                        BlockKeys.decodeLocation(read.apply(BlockKeys.transaction(id)))))
            .iterator();
    PrunedIds.importIds(disk, store, genesis, pruned, entries);
  }

  private record Copy(Disk disk, CheckedRecords database, BlockRecords old, Segments segments) {
    void copyBlocks(Progress progress) {
      Hash genesis = Hash.of(old.readRequired(BlockKeys.ORIGIN).toArray());
      long base = readNumber(database, BlockKeys.PRUNED_HEADERS);
      long head = readNumber(database, BlockKeys.HEAD);
      if (!tryResume(genesis, base, progress)) {
        segments.delete(segments.listFirstHeights());
        segments.load(Segments.End.emptyAfter(genesis, base));
      }
      long resumed = segments.end().height();
      progress.report("copying blocks", resumed - base, head - base);
      List<SegmentRecord> records = new ArrayList<>();
      long bytes = 0;
      for (long height = resumed + 1; height <= head; height++) {
        records.add(readOldBlock(height));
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
      copyPrunedIds(disk, database.directory(), database::get);
      database.commit(
          batch ->
              batch
                  .put(BlockKeys.SEGMENTS, segments.end().encode())
                  .put(BlockKeys.WINDOW, CertificateWindow.emptyAfter(head).encode())
                  .put(OldKeys.CONVERTING, new byte[0]));
    }

    /**
     * Goes on after the segments of an earlier attempt, so that a service manager that limits the
     * time of a start cannot prevent the conversion. The last file may not be synced, and is
     * written again.
     *
     * @return false if there are no such segments, or if they are damaged or have other blocks
     */
    private boolean tryResume(Hash genesis, long base, Progress progress) {
      List<Long> firsts = segments.listFirstHeights();
      if (firsts.size() < 2 || firsts.getFirst() != base + 1) {
        return false;
      }
      long last = firsts.getLast() - 1;
      segments.load(Segments.End.emptyAfter(genesis, last));
      segments.truncateUncommitted();
      return findSegmentDamageAbove(base, progress).isEmpty()
          && segments.read(last, true).equals(readOldBlock(last));
    }

    private List<StoreDamage> findSegmentDamageAbove(long height, Progress progress) {
      AtomicLong files = new AtomicLong();
      return segments.findDamage(
          height,
          file -> {
            progress.report("verifying segments", files.getAndIncrement(), 0);
            return true;
          });
    }

    /** A pruned block may still have its header. Nobody reads the rest of such a record. */
    private SegmentRecord readOldBlock(long height) {
      BlockRecords.Body body =
          height > readNumber(database, BlockKeys.PRUNED)
              ? old.splitRecord(height, old.readRequired(BlockKeys.block(height)).toArray())
              : new BlockRecords.Body(Bytes.EMPTY, Bytes.EMPTY);
      Bytes newAccounts =
          body.transactions().isEmpty()
              ? Bytes.EMPTY
              : database.get(OldKeys.newAccounts(height)).map(Bytes::of).orElse(Bytes.EMPTY);
      return new SegmentRecord(
          old.readRequired(BlockKeys.header(height)),
          old.readRequired(BlockKeys.subtrees(height)),
          newAccounts,
          body.certificate(),
          Bytes.EMPTY,
          body.transactions());
    }
  }
}

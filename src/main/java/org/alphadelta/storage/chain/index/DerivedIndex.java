package org.alphadelta.storage.chain.index;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * An index that follows from the kept blocks. New entries gather in memory, and {@link
 * #runMaintenanceStep} saves and merges them. Heights that no intact run covers are a gap, whether
 * after a crash, a restore or damage. A lookup that depends on a gap throws {@link
 * IndexUnavailable} until {@link #runMaintenanceStep} has filled it from the blocks.
 *
 * <p>Any thread may read. One thread may add, and one other may work.
 */
final class DerivedIndex {
  /** Reading a block takes about as long as reading this many transactions. */
  private static final int BLOCK_WEIGHT = 8;

  /** If the entries of more full runs wait for a failing or slow disk, the oldest becomes a gap. */
  private static final int MAX_UNSAVED = 4;

  private final RunFolder folder;
  private final BlockStore store;
  private final LongSupplier floor;
  private final Function<Block, Stream<IndexEntry>> entries;
  private final int runWeight;

  /** The run that receives new blocks. */
  private Optional<IndexRun.InMemory> growing = Optional.empty();

  private int weight;

  /**
   * Creates an index of the blocks above {@code floor}, which never falls.
   *
   * @param runWeight the {@link #weight(Block)} of the blocks at which a run in memory is full
   */
  DerivedIndex(
      RunFolder folder,
      BlockStore store,
      LongSupplier floor,
      Function<Block, Stream<IndexEntry>> entries,
      int runWeight) {
    this.folder = folder;
    this.store = store;
    this.floor = floor;
    this.entries = entries;
    this.runWeight = runWeight;
  }

  static int weight(Block block) {
    return BLOCK_WEIGHT + block.transactions().size();
  }

  /** Loads the runs, and reads the newest blocks again if a crash has lost their entries. */
  void open() {
    folder.load(
        run -> run.last() > floor.getAsLong() ? store.hash(run.last()) : Optional.empty(), false);
    tryIndexNewestGap();
  }

  /** Adds the next block in memory, and returns whether that has filled a run. */
  synchronized boolean add(Block block) {
    SortedEntries all = growing.map(IndexRun.InMemory::entries).orElseGet(SortedEntries::new);
    entries.apply(block).forEach(all::add);
    long first = growing.map(run -> run.heights().first()).orElse(block.height());
    IndexRun.InMemory run =
        new IndexRun.InMemory(new IndexRun.Heights(first, block.height()), block.hash(), all);
    folder.putReplacingOverlaps(run);
    growing = Optional.of(run);
    weight += weight(block);
    if (weight < runWeight) {
      return false;
    }
    sealInMemoryRun();
    List<IndexRun.InMemory> waiting = unsavedRuns();
    if (waiting.stream().mapToInt(one -> one.entries().size()).sum()
        > MAX_UNSAVED * BlockIndexes.RUN_WEIGHT) {
      folder.removeFromUse(waiting.getFirst()::equals);
    }
    return true;
  }

  /** Lets the next block begin another run, so that the present one can be saved. */
  synchronized void sealInMemoryRun() {
    growing = Optional.empty();
    weight = 0;
  }

  private synchronized List<IndexRun.InMemory> unsavedRuns() {
    long end = growing.map(run -> run.heights().first()).orElse(Long.MAX_VALUE);
    return folder.runs().stream()
        .filter(run -> run instanceof IndexRun.InMemory && run.heights().last() < end)
        .map(IndexRun.InMemory.class::cast)
        .toList();
  }

  void saveFinishedRuns() {
    unsavedRuns().forEach(run -> folder.save(run.heights(), run.origin(), run.entries()));
  }

  /** Takes one step, and returns whether more may be due. {@code pause} runs during a merge. */
  boolean runMaintenanceStep(Runnable pause) {
    saveFinishedRuns();
    long pruned = floor.getAsLong();
    folder.removeFromUse(run -> run instanceof RunFile && run.heights().last() <= pruned);
    folder.deleteUnused(run -> true);
    return folder.mergeIfDue(pruned, Long.MAX_VALUE, pause)
        || (folder.hasRoom((long) runWeight * IndexEntry.BYTES) && tryIndexNewestGap());
  }

  /** Reads one run's blocks. The newest come first, because clients ask for them most. */
  private boolean tryIndexNewestGap() {
    List<IndexRun.Heights> gaps = unindexedHeightRanges();
    if (gaps.isEmpty()) {
      return false;
    }
    IndexRun.Heights gap = gaps.getLast();
    Optional<Hash> origin = store.hash(gap.last());
    SortedEntries all = new SortedEntries();
    long first = gap.last() + 1;
    for (int read = 0; read < runWeight && first > gap.first(); first--) {
      Optional<CommittedBlock> stored = store.block(first - 1);
      if (stored.isEmpty()) {
        break; // Pruning has overtaken this call.
      }
      entries.apply(stored.get().block()).forEach(all::add);
      read += weight(stored.get().block());
    }
    if (first <= gap.last()) {
      folder.putReplacingOverlaps(
          new IndexRun.InMemory(
              new IndexRun.Heights(first, gap.last()), origin.orElseThrow(), all));
    }
    return true;
  }

  List<IndexRun.Heights> unindexedHeightRanges() {
    // The height comes first, because a block's entries are added before it rises.
    long head = store.height();
    List<IndexRun> runs = folder.runs();
    return new IndexRun.Heights(floor.getAsLong() + 1, head).gapsIn(runs);
  }

  /** Throws unless the runs cover all kept blocks of a range. */
  private void requireCovered(List<IndexRun> runs, long first, long last) {
    List<IndexRun.Heights> gaps =
        new IndexRun.Heights(Math.max(first, floor.getAsLong() + 1), last).gapsIn(runs);
    if (!gaps.isEmpty()) {
      throw IndexUnavailable.building(gaps.getFirst().first(), gaps.getLast().last());
    }
  }

  /** Finds a unique key. Empty means that no block has it that is above the floor afterwards. */
  Optional<IndexEntry> find(Bytes key) {
    long head = store.height();
    return folder.search(
        runs -> {
          Optional<IndexEntry> entry =
              RunFolder.find(runs, key).filter(one -> one.height() <= head);
          if (entry.isEmpty()) {
            requireCovered(runs, 1, head);
          }
          return entry;
        });
  }

  List<Bytes> findByPrefix(Bytes prefix, int limit) {
    long head = store.height();
    return folder.search(
        runs -> {
          requireCovered(runs, 1, head);
          return RunFolder.findByPrefix(runs, prefix, limit);
        });
  }

  /**
   * Returns the closest height with a key, at or beyond {@code from}. Only heights that are above
   * the floor afterwards are sure to be found.
   */
  Optional<Long> findNearestHeight(Bytes key, long from, boolean upwards) {
    long head = store.height();
    long first = upwards ? from : 1;
    long last = upwards ? head : Math.min(from, head);
    IndexEntry target = IndexEntry.ofBlock(key, upwards ? first : last);
    return folder.search(
        runs -> {
          Optional<Long> height =
              (upwards ? runs : runs.reversed())
                  .stream()
                      .filter(run -> run.heights().first() <= last && run.heights().last() >= first)
                      .flatMap(run -> run.seek(target, upwards).stream())
                      .filter(entry -> entry.key().equals(key) && entry.height() <= head)
                      .map(IndexEntry::height)
                      .findFirst();
          requireCovered(
              runs, upwards ? first : height.orElse(first), upwards ? height.orElse(last) : last);
          return height;
        });
  }

  RunFolder folder() {
    return folder;
  }
}

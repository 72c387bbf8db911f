package org.alphadelta.storage.chain.index;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Remembers where the most recently pruned transactions were, so that a lookup can tell a pruned
 * transaction from an unknown one. These runs are data, because their blocks are gone.
 *
 * <p>The runs cover every pruned height. Heights whose ids the store has forgotten or never had are
 * covered by a run without entries, so a gap always means a loss. Any thread may call any method.
 */
public final class PrunedIds {
  public static final String FOLDER = "pruned-ids";

  /** An operator creates this file in the folder to give up the ids that are lost. */
  static final String FORGET = "forget";

  /** At least this many ids are kept, and at most twice as many. An id takes 40 bytes. */
  public static final long REMEMBERED = 1_000_000;

  private final Disk disk;
  private final Path path;
  private final RunFolder folder;
  private final long remembered;
  private boolean isClosed;

  public PrunedIds(Disk disk, Path store, long remembered, Consumer<StoreDamage> found) {
    this.disk = disk;
    this.path = store.resolve(FOLDER);
    this.folder = new RunFolder(disk, path, found);
    this.remembered = remembered;
  }

  /**
   * Durably replaces the ids of a closed store.
   *
   * @param ids in the order of their heights, which end at {@code pruned} at the latest
   */
  public static void importIds(
      Disk disk, Path store, Hash genesis, long pruned, Iterator<IndexEntry> ids) {
    PrunedIds target = new PrunedIds(disk, store, REMEMBERED, damage -> {});
    try {
      target.resetAtHeight(genesis, 0);
      NavigableSet<IndexEntry> entries = new TreeSet<>();
      long first = 1;
      long last = 0;
      while (ids.hasNext()) {
        IndexEntry next = ids.next();
        if (entries.size() >= BlockIndexes.RUN_WEIGHT && next.height() > last) {
          target.saveAndMerge(new IndexRun.Heights(first, last), genesis, entries);
          entries.clear();
          first = last + 1;
        }
        entries.add(next);
        last = next.height();
      }
      target.saveAndMerge(new IndexRun.Heights(first, pruned), genesis, entries);
    } finally {
      target.close();
    }
  }

  /** Loads the runs, changes no file, and returns the heights whose ids are lost. */
  public List<IndexRun.Heights> loadAndListLostRanges(
      Hash genesis, long pruned, boolean everyPage) {
    folder.load(run -> run.first() <= pruned ? Optional.of(genesis) : Optional.empty(), everyPage);
    return new IndexRun.Heights(1, pruned).gapsIn(folder.runs());
  }

  /**
   * Like {@link #loadAndListLostRanges}, but clears up after a crash, and obeys the file {@link
   * #FORGET}.
   */
  synchronized List<IndexRun.Heights> openAndListLostRanges(Hash genesis, long pruned) {
    boolean forgets = disk.exists(path.resolve(FORGET));
    List<IndexRun.Heights> lost = loadAndListLostRanges(genesis, pruned, forgets);
    if (forgets) {
      lost.forEach(gap -> folder.save(gap, genesis, List.of()));
    }
    folder.deleteUnused(run -> forgets || run.first() > pruned || isCoveredByLiveRun(run));
    if (forgets) {
      disk.delete(path.resolve(FORGET));
      disk.syncDirectory(path);
    }
    return forgets ? List.of() : lost;
  }

  private boolean isCoveredByLiveRun(IndexRun.Heights heights) {
    return folder.runs().stream().anyMatch(run -> run.heights().encloses(heights));
  }

  /** Durably notes that the store never had the blocks up to a height. */
  synchronized void resetAtHeight(Hash genesis, long height) {
    folder.removeFromUse(run -> true);
    folder.deleteUnused(run -> true);
    if (height > 0) {
      folder.save(new IndexRun.Heights(1, height), genesis, List.of());
    }
  }

  /** Durably adds the ids of the blocks up to a height, which the store must still have. */
  synchronized void saveIdsUpTo(BlockStore store, Hash genesis, long last) {
    if (isClosed) {
      throw new StoreClosed(path);
    }
    for (IndexRun.Heights gap :
        new IndexRun.Heights(store.prunedHeight() + 1, last).gapsIn(folder.runs())) {
      NavigableSet<IndexEntry> entries = new TreeSet<>();
      long first = gap.first();
      for (long at = first; at <= gap.last(); at++) {
        IndexEntry.ofTransactions(store.block(at).orElseThrow().block()).forEach(entries::add);
        if (entries.size() >= BlockIndexes.RUN_WEIGHT || at == gap.last()) {
          saveAndMerge(new IndexRun.Heights(first, at), genesis, entries);
          entries.clear();
          first = at + 1;
        }
      }
    }
  }

  private void saveAndMerge(
      IndexRun.Heights heights, Hash genesis, NavigableSet<IndexEntry> entries) {
    folder.save(heights, genesis, entries);
    dropOldestIds(genesis);
    do {
      folder.deleteUnused(this::isCoveredByLiveRun);
    } while (folder.mergeIfDue(0, Math.max(remembered, BlockIndexes.RUN_WEIGHT), () -> {}));
  }

  private void dropOldestIds(Hash genesis) {
    long newer = 0;
    for (RunFile run : folder.files().reversed()) {
      if (newer >= remembered && run.entryCount() > 0) {
        folder.save(new IndexRun.Heights(1, run.heights().last()), genesis, List.of());
        return;
      }
      newer += run.entryCount();
    }
  }

  Optional<IndexEntry> find(Bytes id, long pruned) {
    return folder.search(
        runs -> {
          Optional<IndexEntry> entry =
              RunFolder.find(runs, id).filter(one -> one.height() <= pruned);
          if (entry.isEmpty()) {
            requireCovered(runs, pruned);
          }
          return entry;
        });
  }

  List<Bytes> findByPrefix(Bytes prefix, int limit, long pruned) {
    return folder.search(
        runs -> {
          requireCovered(runs, pruned);
          return RunFolder.findByPrefix(runs, prefix, limit);
        });
  }

  private static void requireCovered(List<IndexRun> runs, long pruned) {
    List<IndexRun.Heights> gaps = new IndexRun.Heights(1, pruned).gapsIn(runs);
    if (!gaps.isEmpty()) {
      throw IndexUnavailable.lost(gaps.getFirst().first(), gaps.getLast().last());
    }
  }

  void releaseOpenFiles() {
    folder.releaseOpenFiles();
  }

  synchronized void close() {
    isClosed = true;
    folder.close();
  }

  public static StoreDamage lostIdsError(Path store, IndexRun.Heights gap) {
    return new StoreDamage(
        store.resolve(FOLDER),
        0,
        lenientFormat(
            "the transaction ids of the pruned blocks %s to %s are missing",
            gap.first(), gap.last()));
  }
}

package org.alphadelta.storage.chain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.storage.chain.PageFiles.Slot;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.PageList.Sweep;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.Retention;

/**
 * One collection of garbage in {@link AccountPages}, by mark and sweep
 * (docs/design.md#account-pages). It deletes the files without a live page, and then rewrites the
 * files that are mostly garbage, one at a time. So it needs only a few megabytes of free space.
 *
 * <p>A page is written after its children, and each tree is derived from the one before it. So the
 * pages of a tree that are no newer than an earlier root are pages of that earlier tree. Blocks can
 * therefore be appended during a collection, which looks only at pages up to its newest root.
 *
 * <p>Marking reads and hashes the whole tree. At full speed it would take a core from consensus, so
 * it pauses for as long as it is ahead of the blocks, and the disk has room for what they write
 * meanwhile.
 */
final class PageCollector {
  /** A collection reads and rewrites the live pages. It waits for this many times more garbage. */
  private static final int GROWTH = 4;

  /** A small tree is collected after this many pages for each kept state, about 30 MB at most. */
  private static final int PAGES_PER_STATE = 32;

  private static final int MAX_AWAITED_PAGES = 32 * 1024;

  /** The size of a full page, roughly. */
  private static final int PAGE_BYTES = 1024;

  /** A file with no greater share of garbage is left alone, and stays shared. */
  private static final double MIN_GARBAGE = 0.5;

  /** Neighbours are joined up to this size, so that small files do not add up. */
  private static final int JOINED_BYTES = AccountPages.FILE_BYTES / 2;

  /** Marking may pause after this many pages, which makes about 4,000 pages a second. */
  static final int STEP_PAGES = 256;

  private static final Duration PAUSE = Duration.ofMillis(60);

  /** Marking keeps this pace with the blocks, so it ends halfway to the next collection. */
  private static final int WRITTEN_PER_MARKED = GROWTH / 2;

  /** Marking pauses only if this much would stay free after the collected files had doubled. */
  static final long SPARE_BYTES = 1L << 30;

  private final AccountPages pages;
  private final Function<Stored, StateNode> reader;
  private final List<Stored> roots;
  private final long limit;
  private final long lastPageAtStart;
  private final Consumer<Duration> sleeper;
  private final LongSupplier freeBytes;
  private final long minFreeBytesToPause;

  /** The files to collect, by their last page. */
  private final NavigableMap<Long, Marks> files = new TreeMap<>();

  private long live;

  /** The {@linkplain Slot#index indexes} of the live pages that were found in a file. */
  private record Marks(PageFile file, BitSet indexes) {}

  /**
   * Prepares a collection, between two blocks. Its marks take about a bit for each stored page.
   *
   * @param reader reads and verifies a page
   * @param roots the accounts trees to keep, oldest first. All later trees are kept too.
   * @param sleeper pauses the calling thread
   * @param freeBytes measures the free space of the pages' volume
   */
  PageCollector(
      AccountPages pages,
      Function<Stored, StateNode> reader,
      List<Stored> roots,
      Consumer<Duration> sleeper,
      LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
    this.sleeper = sleeper;
    this.lastPageAtStart = pages.lastPageNumberInFiles();
    this.pages = pages;
    this.reader = reader;
    this.roots = List.copyOf(roots);
    this.limit = roots.getLast().number();
    pages
        .sealFilesUpTo(limit)
        .forEach(file -> files.put(file.last(), new Marks(file, new BitSet())));
    this.minFreeBytesToPause =
        SPARE_BYTES + files.values().stream().mapToLong(marks -> marks.file().length()).sum();
  }

  /**
   * Returns whether a collection is worth its cost. Garbage may wait only in the free space above
   * the level of the warning, but a little of it always does, so that collections do not follow
   * each other without a break.
   *
   * @param page the newest page of the oldest kept state
   * @param spareBytes measures that free space, which is negative on a nearly full disk
   */
  static boolean isDue(Sweep last, long page, Retention retention, LongSupplier spareBytes) {
    long garbage = page - last.limit();
    long small = minGarbagePages(retention);
    return garbage >= Math.max(small, GROWTH * last.live())
        || (garbage >= Math.max(small, last.live()) / GROWTH
            && garbage * PAGE_BYTES >= spareBytes.getAsLong());
  }

  /** Returns the least number of new pages between two collections. */
  static long minGarbagePages(Retention retention) {
    return PAGES_PER_STATE * Math.min(retention.states(), MAX_AWAITED_PAGES / PAGES_PER_STATE);
  }

  /** Blocks until the garbage is deleted and its space is free. A failure loses no live page. */
  Sweep run() {
    long marked = 0;
    for (Stored root : roots) {
      markLivePages(root, marked);
      marked = root.number();
    }
    Sweep sweep = new Sweep(limit, live);
    compactFiles(deleteDeadFiles());
    pages.saveCollectionResult(sweep);
    return sweep;
  }

  private void markLivePages(StateNode node, long marked) {
    if (node instanceof Branch branch) {
      markLivePages(branch.zero(), marked);
      markLivePages(branch.one(), marked);
    } else if (node instanceof Stored page && page.number() > marked) {
      markSlot(page.number());
      live++;
      if (live % STEP_PAGES == 0
          && isMarkingAheadOfWrites()
          && freeBytes.getAsLong() >= minFreeBytesToPause) {
        sleeper.accept(PAUSE);
      }
      markLivePages(reader.apply(page), marked);
    }
  }

  private boolean isMarkingAheadOfWrites() {
    return pages.lastPageNumberInFiles() - lastPageAtStart < WRITTEN_PER_MARKED * live;
  }

  /** A page that is newer than all files needs no mark. The reader reports one that is missing. */
  private void markSlot(long number) {
    Map.Entry<Long, Marks> holder = files.ceilingEntry(number);
    if (holder != null) {
      Marks marks = holder.getValue();
      pages
          .readAndReportDamage(stored -> stored.findSlot(marks.file(), number))
          .ifPresent(slot -> marks.indexes().set(slot.index()));
    }
  }

  /** The bytes of a file's live pages. */
  private record Usage(Marks marks, int liveBytes) {
    PageFile file() {
      return marks.file();
    }

    boolean isMostlyGarbage() {
      return liveBytes < (1 - MIN_GARBAGE) * file().length();
    }

    boolean isSmall() {
      return file().length() < JOINED_BYTES / 2;
    }
  }

  /** Returns the files that remain. */
  private List<Usage> deleteDeadFiles() {
    List<PageFile> dead = new ArrayList<>();
    List<Usage> used = new ArrayList<>();
    for (Marks marks : files.values()) {
      int liveBytes = liveSlots(marks).stream().mapToInt(Slot::length).sum();
      if (liveBytes == 0) {
        dead.add(marks.file());
      } else {
        used.add(new Usage(marks, liveBytes));
      }
    }
    pages.replaceFiles(dead, List.of());
    return used;
  }

  private List<Slot> liveSlots(Marks marks) {
    return pages.readAndReportDamage(stored -> stored.readSlots(marks.file())).stream()
        .filter(slot -> slot.number() > limit || marks.indexes().get(slot.index()))
        .toList();
  }

  private void compactFiles(List<Usage> used) {
    List<Usage> neighbours = new ArrayList<>();
    for (Usage next : used) {
      boolean stays = !next.isMostlyGarbage() && !next.isSmall();
      if (stays
          || neighbours.stream().mapToInt(Usage::liveBytes).sum() + next.liveBytes()
              > JOINED_BYTES) {
        mergeFiles(neighbours);
        neighbours.clear();
      }
      if (!stays) {
        neighbours.add(next);
      }
    }
    mergeFiles(neighbours);
  }

  private void mergeFiles(List<Usage> neighbours) {
    if (neighbours.size() == 1 && !neighbours.getFirst().isMostlyGarbage()) {
      return;
    }
    List<PageFile> old = neighbours.stream().map(Usage::file).toList();
    List<Page> kept = new ArrayList<>();
    for (Usage usage : neighbours) {
      liveSlots(usage.marks())
          .forEach(
              slot ->
                  kept.add(pages.readAndReportDamage(stored -> stored.read(usage.file(), slot))));
    }
    pages.replaceFiles(old, kept);
  }
}

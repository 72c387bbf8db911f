package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.store.chain.PageFiles.Slot;
import org.alphadelta.store.chain.PageList.PageFile;
import org.alphadelta.store.chain.PageList.Sweep;
import org.alphadelta.store.chain.StateNodes.Page;

/**
 * One collection of garbage in {@link AccountPages}, by mark and sweep (ADR 180). It deletes the
 * files without a live page, and then rewrites the files that are mostly garbage, one at a time. So
 * it needs only a few megabytes of free space.
 *
 * <p>A page is written after its children, and each tree is derived from the one before it. So the
 * pages of a tree that are no newer than an earlier root are pages of that earlier tree. Blocks can
 * therefore be appended during a collection, which looks only at pages up to its newest root.
 */
final class PageCollector {
  /** A collection reads and rewrites the live pages. It waits for this many times more garbage. */
  private static final int GROWTH = 4;

  /** A small tree is collected after this many pages for each kept state, about 30 MB at most. */
  private static final int PAGES_PER_STATE = 32;

  private static final int MAX_AWAITED_PAGES = 32 * 1024;

  /** A file with no greater share of garbage is left alone, and stays shared. */
  private static final double MIN_GARBAGE = 0.5;

  /** Neighbours are joined up to this size, so that small files do not add up. */
  private static final int JOINED_BYTES = AccountPages.FILE_BYTES / 2;

  private static final int BITS_PER_PAGE = 32;

  /** The number of marks varies by up to this prime from one collection to the next. */
  private static final int VARIED_BITS = 1021;

  private final AccountPages pages;
  private final Function<Stored, StateNode> reader;
  private final List<Stored> roots;
  private final long limit;
  private final List<PageFile> files;

  /**
   * One bit stands for many page numbers if there are more numbers than bits. Some garbage then
   * passes for live, until a later collection divides the numbers differently.
   */
  private final BitSet marks;

  private final int bits;
  private long live;

  /**
   * Prepares a collection, between two blocks. Its marks take at most a sixteenth of the heap.
   *
   * @param reader reads and verifies a page
   * @param roots the accounts trees to keep, oldest first. All later trees are kept too.
   */
  PageCollector(
      AccountPages pages, Function<Stored, StateNode> reader, List<Stored> roots, Sweep last) {
    this.pages = pages;
    this.reader = reader;
    this.roots = List.copyOf(roots);
    this.limit = roots.getLast().number();
    this.files = pages.closeFilesUpTo(limit);
    long wanted = Math.min(limit, BITS_PER_PAGE * (last.live() + limit - last.limit()));
    long most = Math.min(Runtime.getRuntime().maxMemory() / 2, Integer.MAX_VALUE / 2);
    this.bits = (int) (Math.min(wanted, most) + limit % VARIED_BITS + 1);
    this.marks = new BitSet(bits);
  }

  /** Returns the page number that the oldest kept state must reach for the next collection. */
  static long dueAt(Sweep last, Retention retention) {
    return last.limit() + Math.max(leastGarbage(retention), GROWTH * last.live());
  }

  /** Returns the least number of new pages between two collections. */
  static long leastGarbage(Retention retention) {
    return PAGES_PER_STATE * Math.min(retention.states(), MAX_AWAITED_PAGES / PAGES_PER_STATE);
  }

  /** Blocks until the garbage is deleted and its space is free. A failure loses no live page. */
  Sweep run() {
    long marked = 0;
    for (Stored root : roots) {
      mark(root, marked);
      marked = root.number();
    }
    Sweep sweep = new Sweep(limit, live);
    rewrite(deleteDeadFiles());
    pages.noteSweep(sweep);
    return sweep;
  }

  private void mark(StateNode node, long marked) {
    if (node instanceof Branch branch) {
      mark(branch.zero(), marked);
      mark(branch.one(), marked);
    } else if (node instanceof Stored page && page.number() > marked) {
      marks.set(bit(page.number()));
      live++;
      mark(reader.apply(page), marked);
    }
  }

  private int bit(long number) {
    return (int) (number % bits);
  }

  private boolean isLive(Slot slot) {
    return slot.number() > limit || marks.get(bit(slot.number()));
  }

  /** The bytes of a file's live pages. */
  private record Usage(PageFile file, int liveBytes) {
    boolean isMostlyGarbage() {
      return liveBytes < (1 - MIN_GARBAGE) * file.length();
    }

    boolean isSmall() {
      return file.length() < JOINED_BYTES / 2;
    }
  }

  /** Returns the files that remain. */
  private List<Usage> deleteDeadFiles() {
    List<PageFile> dead = new ArrayList<>();
    List<Usage> used = new ArrayList<>();
    for (PageFile file : files) {
      int liveBytes = liveSlots(file).stream().mapToInt(Slot::length).sum();
      if (liveBytes == 0) {
        dead.add(file);
      } else {
        used.add(new Usage(file, liveBytes));
      }
    }
    pages.replace(dead, List.of());
    return used;
  }

  private List<Slot> liveSlots(PageFile file) {
    return pages.readFiles(stored -> stored.slots(file)).stream().filter(this::isLive).toList();
  }

  private void rewrite(List<Usage> used) {
    List<Usage> neighbours = new ArrayList<>();
    for (Usage next : used) {
      boolean stays = !next.isMostlyGarbage() && !next.isSmall();
      if (stays
          || neighbours.stream().mapToInt(Usage::liveBytes).sum() + next.liveBytes()
              > JOINED_BYTES) {
        join(neighbours);
        neighbours.clear();
      }
      if (!stays) {
        neighbours.add(next);
      }
    }
    join(neighbours);
  }

  private void join(List<Usage> neighbours) {
    if (neighbours.size() == 1 && !neighbours.getFirst().isMostlyGarbage()) {
      return;
    }
    List<PageFile> old = neighbours.stream().map(Usage::file).toList();
    List<Page> kept = new ArrayList<>();
    for (PageFile file : old) {
      liveSlots(file).forEach(slot -> kept.add(pages.readFiles(stored -> stored.read(file, slot))));
    }
    pages.replace(old, kept);
  }
}

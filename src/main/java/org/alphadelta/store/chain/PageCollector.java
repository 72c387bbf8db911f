package org.alphadelta.store.chain;

import com.google.common.primitives.ImmutableLongArray;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.store.chain.AccountPages.Sweep;
import org.alphadelta.store.leveldb.LevelEngine;

/**
 * One collection of garbage in {@link AccountPages}, by mark and sweep (ADR 162). Deleting a few
 * pages with every block would make LevelDB rewrite the pages around them again and again. A
 * collection deletes many at once, in the order of their keys, and has that range compacted once.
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

  /** The number of pages that are judged together. They fill about half a table. */
  private static final int RANGE_PAGES = 8 * 1024;

  /** A range with no greater share of garbage is left alone, and its tables stay shared. */
  private static final double MIN_GARBAGE = 0.5;

  /**
   * The number of deletions after which a batch is written. Each batch makes LevelDB rewrite the
   * live pages before it, so it is large, although a block may have to wait for it. The Java engine
   * holds the batch on the heap.
   */
  private final int batchPages = (LevelEngine.current() == LevelEngine.NATIVE ? 256 : 64) * 1024;

  private static final int BITS_PER_PAGE = 32;

  /** The number of marks varies by up to this prime from one collection to the next. */
  private static final int VARIED_BITS = 1021;

  private final AccountPages pages;
  private final Function<Stored, StateNode> reader;
  private final List<Stored> roots;
  private final long limit;
  private final long lastLimit;

  /**
   * One bit stands for many page numbers if there are more numbers than bits. Some garbage then
   * passes for live, until a later collection divides the numbers differently.
   */
  private final BitSet marks;

  private final int bits;
  private long live;

  /**
   * Prepares a collection. Its marks take at most a sixteenth of the heap.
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
    this.lastLimit = last.limit();
    long wanted = Math.min(limit, BITS_PER_PAGE * (last.live() + limit - lastLimit));
    long most = Math.min(Runtime.getRuntime().maxMemory() / 2, Integer.MAX_VALUE / 2);
    this.bits = (int) (Math.min(wanted, most) + limit % VARIED_BITS + 1);
    this.marks = new BitSet(bits);
  }

  /** Returns the page number that the oldest kept state must reach for the next collection. */
  static long dueAt(Sweep last, Retention retention) {
    long least =
        PAGES_PER_STATE * Math.min(retention.states(), MAX_AWAITED_PAGES / PAGES_PER_STATE);
    return last.limit() + Math.max(least, GROWTH * last.live());
  }

  /**
   * Blocks until the garbage is deleted and its space is free. Damage leaves all pages in place.
   */
  Sweep run() {
    long marked = 0;
    for (Stored root : roots) {
      mark(root, marked);
      marked = root.number();
    }
    Sweep sweep = new Sweep(limit, live);
    sweep(sweep);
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

  /**
   * Returns the next pages to judge. Above the last collection, no number is missing, so LevelDB
   * need not list them.
   */
  private long[] range(long first) {
    LongStream numbers =
        first > lastLimit
            ? LongStream.range(first, first + RANGE_PAGES)
            : pages.numbers(first, RANGE_PAGES).stream().mapToLong(Long::longValue);
    return numbers.filter(number -> number <= limit).toArray();
  }

  private void sweep(Sweep sweep) {
    long next = 1;
    while (next <= limit) {
      ImmutableLongArray.Builder batch = ImmutableLongArray.builder();
      int size = 0;
      while (next <= limit && size < batchPages) {
        long[] stored = range(next);
        next = (stored.length == 0 ? limit : stored[stored.length - 1]) + 1;
        long[] garbage = LongStream.of(stored).filter(number -> !marks.get(bit(number))).toArray();
        if (garbage.length <= MIN_GARBAGE * stored.length) {
          break;
        }
        batch.addAll(garbage);
        size += garbage.length;
      }
      if (size > 0) {
        ImmutableLongArray garbage = batch.build();
        delete(garbage, sweep);
        pages
            .records()
            .compact(AccountPages.key(garbage.get(0)), AccountPages.key(garbage.get(size - 1)));
      }
    }
    if (!Sweep.of(pages.records().get(AccountPages.SWEEP)).equals(sweep)) {
      delete(ImmutableLongArray.of(), sweep);
    }
  }

  /**
   * The record of the sweep shows a copier of the store that pages have gone. It comes last,
   * because the file check needs the database's last change, and a compaction drops deletions.
   */
  private void delete(ImmutableLongArray garbage, Sweep sweep) {
    pages
        .records()
        .commitApart(
            batch -> {
              garbage.forEach(number -> batch.delete(AccountPages.key(number)));
              return batch.put(AccountPages.SWEEP, sweep.encoded());
            });
  }
}

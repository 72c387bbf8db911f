package org.alphadelta.store.chain;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe cache of the state tree records that were recently read or written. Records never
 * change, so an entry is right for every height.
 *
 * <p>The upper pages of a large tree hold only references, and each serves hundreds of accounts.
 * They have their own limit, so that the many pages with leaves do not evict them. Within each
 * limit, the least recently used page is evicted first.
 */
final class PageCache {
  /** The limit for pages without leaves. The tree of a million accounts has 4,369 of them. */
  static final int MAX_UPPER_BYTES = 7 * 1024 * 1024;

  /**
   * The limit for pages with leaves. It keeps the pages of about 2,000 accounts of a large tree
   * from their arrival in the mempool until their block.
   */
  static final int MAX_LOWER_BYTES = 5 * 1024 * 1024;

  /** The memory that an entry takes besides the content of its page, in bytes. */
  private static final int ENTRY_BYTES = 112;

  private Part upper = new Part(MAX_UPPER_BYTES);
  private Part lower = new Part(MAX_LOWER_BYTES);

  synchronized @Nullable PackedPage get(int mapping, long number) {
    Long key = key(mapping, number);
    PackedPage page = upper.pages.get(key);
    return page != null ? page : lower.pages.get(key);
  }

  synchronized void put(int mapping, long number, PackedPage page) {
    (page.hasLeaves() ? lower : upper).put(key(mapping, number), page);
  }

  synchronized void remove(int mapping, long number) {
    Long key = key(mapping, number);
    upper.release(upper.pages.remove(key));
    lower.release(lower.pages.remove(key));
  }

  synchronized void clear() {
    upper = new Part(MAX_UPPER_BYTES);
    lower = new Part(MAX_LOWER_BYTES);
  }

  /** Joins the index of a tree and the number of a record. No tree has 2^56 records. */
  private static long key(int mapping, long number) {
    return (long) mapping << 56 ^ number;
  }

  /** The pages under one limit, least recently used first. */
  private static final class Part {
    private final SequencedMap<Long, PackedPage> pages = new LinkedHashMap<>(16, 0.75f, true);
    private int freeBytes;

    Part(int maxBytes) {
      this.freeBytes = maxBytes;
    }

    void put(Long key, PackedPage page) {
      freeBytes -= ENTRY_BYTES + page.size();
      release(pages.put(key, page));
      while (freeBytes < 0) {
        release(Objects.requireNonNull(pages.pollFirstEntry()).getValue());
      }
    }

    void release(@Nullable PackedPage removed) {
      if (removed != null) {
        freeBytes += ENTRY_BYTES + removed.size();
      }
    }
  }
}

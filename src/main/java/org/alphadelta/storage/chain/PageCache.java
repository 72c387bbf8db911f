package org.alphadelta.storage.chain;

import com.google.common.base.Suppliers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.tree.StateReader.Descent;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe cache of the state tree records that were recently read or written. Records never
 * change, so an entry is right for every height.
 *
 * <p>The upper pages of a large tree hold only references, and each serves hundreds of accounts.
 * They have their own limit, so that the many pages with leaves do not evict them. Within each
 * limit, a page that was not used lately is evicted first (the CLOCK algorithm).
 *
 * <p>Pages are copied into arrays that are used again and again. Otherwise, every collection of the
 * young generation would copy most of the cache. No such array leaves the lock.
 */
final class PageCache {
  /** The limit for pages without leaves. The tree of a million accounts has 4,369 of them. */
  static final int MAX_UPPER_BYTES = 7 * 1024 * 1024;

  /**
   * The limit for pages with leaves. It keeps the pages of about 2,000 accounts of a large tree
   * from their arrival in the mempool until their block.
   */
  static final int MAX_LOWER_BYTES = 4 * 1024 * 1024;

  /** By this much, arrays that wait for their next page may exceed each of the limits above. */
  private static final int MAX_SPARE_BYTES = 512 * 1024;

  /** The length of each array is a multiple of this. A full upper page has 1,191 bytes. */
  private static final int GRAIN_BYTES = 120;

  // An empty part takes 150 KB, which the released store of each old chain must not keep.
  private Supplier<Part> upper = lazyPart(MAX_UPPER_BYTES);
  private Supplier<Part> lower = lazyPart(MAX_LOWER_BYTES);

  private static Supplier<Part> lazyPart(int maxBytes) {
    return Suppliers.memoize(() -> new Part(maxBytes));
  }

  synchronized @Nullable PackedPage get(int mapping, long number) {
    byte[] page = find(key(mapping, number));
    return page == null ? null : new PackedPage(page.clone());
  }

  /** Like {@link PackedPage#descend} on the result of {@link #get}, but without a copy. */
  synchronized @Nullable Descent descend(int mapping, long number, Hash path, int depth) {
    byte[] page = find(key(mapping, number));
    return page == null ? null : new PackedPage(page).descend(path, depth);
  }

  private byte @Nullable [] find(long key) {
    byte[] page = upper.get().get(key);
    return page != null ? page : lower.get().get(key);
  }

  synchronized void put(int mapping, long number, PackedPage page) {
    (page.hasLeaves() ? lower : upper).get().put(key(mapping, number), page);
  }

  synchronized void remove(int mapping, long number) {
    long key = key(mapping, number);
    upper.get().remove(key);
    lower.get().remove(key);
  }

  synchronized void clear() {
    upper = lazyPart(MAX_UPPER_BYTES);
    lower = lazyPart(MAX_LOWER_BYTES);
  }

  /** Joins the index of a tree and the number of a record. No tree has 2^56 records. */
  private static long key(int mapping, long number) {
    return (long) mapping << 56 ^ number;
  }

  /**
   * The pages under one limit. A key may be in any of a few adjacent slots. A linked map would cost
   * several misses of the processor's cache for each page.
   */
  private static final class Part {
    private static final int SLOT_BITS = 13;
    private static final int SLOTS = 1 << SLOT_BITS;
    private static final int SLOTS_PER_KEY = 16;
    private static final long FREE = -1;
    private static final int ABSENT = -1;
    private static final byte[] NO_PAGE = {};

    private final long[] keys = new long[SLOTS];
    private final byte[][] pages = new byte[SLOTS][];

    /** Reading the length of an array that has not been used lately would stall the processor. */
    private final int[] lengths = new int[SLOTS];

    private final boolean[] used = new boolean[SLOTS];
    private final Map<Integer, Deque<byte[]>> sparesByGrains = new HashMap<>();
    private int spareBytes;
    private int hand;
    private int freeBytes;

    Part(int maxBytes) {
      this.freeBytes = maxBytes;
      Arrays.fill(keys, FREE);
    }

    byte @Nullable [] get(long key) {
      int slot = findSlot(key);
      if (slot == ABSENT) {
        return null;
      }
      used[slot] = true;
      return pages[slot];
    }

    void remove(long key) {
      free(findSlot(key));
    }

    void put(long key, PackedPage page) {
      remove(key);
      int bytes = Math.ceilDiv(page.size(), GRAIN_BYTES) * GRAIN_BYTES;
      // Two turns of the hand evict every page.
      for (int step = 0; freeBytes < bytes && step < 2 * SLOTS; step++) {
        hand = (hand + 1) % SLOTS;
        ageOrEvict(hand);
      }
      int slot = probeFor(key, FREE);
      for (int step = 0; slot == ABSENT; step++) {
        ageOrEvict(slot(key, step % SLOTS_PER_KEY));
        slot = probeFor(key, FREE);
      }
      keys[slot] = key;
      lengths[slot] = bytes;
      pages[slot] = reuseOrAllocate(bytes);
      page.copyTo(pages[slot]);
      used[slot] = true;
      freeBytes -= bytes;
    }

    private void ageOrEvict(int slot) {
      if (!used[slot]) {
        free(slot);
      }
      used[slot] = false;
    }

    private void free(int slot) {
      if (slot == ABSENT || keys[slot] == FREE) {
        return;
      }
      byte[] array = pages[slot];
      keys[slot] = FREE;
      pages[slot] = NO_PAGE;
      freeBytes += lengths[slot];
      spares(lengths[slot]).push(array);
      spareBytes += lengths[slot];
    }

    private byte[] reuseOrAllocate(int length) {
      byte[] spare = spares(length).poll();
      if (spare != null) {
        spareBytes -= length;
        return spare;
      }
      if (spareBytes + length > freeBytes + MAX_SPARE_BYTES) {
        dropSpares(); // They have the wrong lengths.
      }
      return new byte[length];
    }

    private Deque<byte[]> spares(int length) {
      return sparesByGrains.computeIfAbsent(length / GRAIN_BYTES, grains -> new ArrayDeque<>());
    }

    private void dropSpares() {
      sparesByGrains.clear();
      spareBytes = 0;
    }

    private int findSlot(long key) {
      return probeFor(key, key);
    }

    /** Returns the first of a key's slots that holds {@code wanted}. */
    private int probeFor(long key, long wanted) {
      for (int step = 0; step < SLOTS_PER_KEY; step++) {
        int slot = slot(key, step);
        if (keys[slot] == wanted) {
          return slot;
        }
      }
      return ABSENT;
    }

    /** Fibonacci hashing spreads consecutive numbers evenly. */
    private static int slot(long key, int step) {
      return ((int) ((key * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - SLOT_BITS)) + step) & (SLOTS - 1);
    }
  }
}

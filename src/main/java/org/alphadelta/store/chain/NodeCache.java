package org.alphadelta.store.chain;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.alphadelta.ledger.tree.StateNode;
import org.jspecify.annotations.Nullable;

/**
 * A cache of recently read or written state tree nodes. A node's record number, modulo the cache
 * size, selects its slot. Records are numbered consecutively, so the most recently written nodes of
 * a tree do not evict each other. The cache is thread-safe and uses no locks, because reading a
 * single account takes several lookups.
 */
final class NodeCache {
  /**
   * The number of cache slots, a power of two. Each slot holds one stored record of the state tree,
   * which takes at most about 6 KB.
   */
  private static final int SLOTS = 2_048;

  private record Entry(int mapping, long number, StateNode node) {}

  private final AtomicReferenceArray<Entry> entries = new AtomicReferenceArray<>(SLOTS);

  @Nullable StateNode get(int mapping, long number) {
    Entry entry = entries.getAcquire(slot(number));
    return entry != null && entry.number == number && entry.mapping == mapping ? entry.node : null;
  }

  void put(int mapping, long number, StateNode node) {
    entries.setRelease(slot(number), new Entry(mapping, number, node));
  }

  private static int slot(long number) {
    return (int) number & SLOTS - 1;
  }
}

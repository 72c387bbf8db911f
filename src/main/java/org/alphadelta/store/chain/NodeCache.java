package org.alphadelta.store.chain;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.alphadelta.ledger.tree.StateNode;
import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped cache of recently read or written state tree nodes. Nodes are numbered in write
 * order, so the newest nodes never evict each other. It is thread-safe and lock-free, because
 * reading one account looks up every page on its path.
 */
final class NodeCache {
  /** The number of cache slots, a power of two. A full page takes 3 to 6 KB, and most take less. */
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

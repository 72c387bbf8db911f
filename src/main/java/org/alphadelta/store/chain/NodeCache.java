package org.alphadelta.store.chain;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.alphadelta.ledger.tree.StateNode;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of state trees that were read or written lately. Nodes are numbered in the order in which
 * they were written, so the newest have places of their own, and an older one that is read again
 * takes the place of another. Any thread may use it, without a lock: reading one account looks up
 * as many pages as its way has.
 */
final class NodeCache {
  /** Places, a power of two; a full page takes 3 to 6 KB, most take less. */
  private static final int PLACES = 2_048;

  private record Entry(int mapping, long number, StateNode node) {}

  private final AtomicReferenceArray<Entry> entries = new AtomicReferenceArray<>(PLACES);

  @Nullable StateNode get(int mapping, long number) {
    Entry entry = entries.getAcquire(place(number));
    return entry != null && entry.number == number && entry.mapping == mapping ? entry.node : null;
  }

  void put(int mapping, long number, StateNode node) {
    entries.setRelease(place(number), new Entry(mapping, number, node));
  }

  private static int place(long number) {
    return (int) number & PLACES - 1;
  }
}

package org.alphadelta.storage.chain;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * Remembers the blocks that were decoded last. Clients ask for a block's transactions one by one,
 * and each request would otherwise decode and hash all of them. Thread-safe.
 *
 * <p>An entry serves only the bytes that it came from, so it is never stale. It lasts until the
 * next garbage collection, so it needs no share of the heap.
 */
final class DecodedBlocks {
  private static final int SLOTS = 8;

  private record Entry(Bytes encoded, CommittedBlock block) {}

  private final AtomicReferenceArray<WeakReference<Entry>> slots =
      new AtomicReferenceArray<>(SLOTS);

  CommittedBlock decodeBlock(long height, Bytes encoded, Function<Bytes, CommittedBlock> decoder) {
    int slot = Math.floorMod(height, SLOTS);
    WeakReference<Entry> reference = slots.get(slot);
    Entry entry = reference == null ? null : reference.get();
    if (entry == null || !entry.encoded().equals(encoded)) {
      entry = new Entry(encoded, decoder.apply(encoded));
      slots.set(slot, new WeakReference<>(entry));
    }
    return entry.block();
  }
}

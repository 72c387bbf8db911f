package org.alphadelta.storage.chain;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.protocol.ledger.BlockStore;

/** The states of one chain that readers need for longer than they are kept. Thread-safe. */
final class StateHolds {
  private final Map<Object, Long> held = new HashMap<>();

  /** States below this height are gone, or will be with a batch that is being written. */
  private long lowest;

  synchronized Optional<BlockStore.Hold> tryHold(long height) {
    if (height < lowest) {
      return Optional.empty();
    }
    Object key = new Object();
    held.put(key, height);
    return Optional.of(() -> release(key));
  }

  private synchronized void release(Object key) {
    held.remove(key);
  }

  /** Returns the height, at most {@code wanted}, below which the caller may drop states. */
  synchronized long advanceDropLimit(long wanted) {
    long allowed = held.values().stream().reduce(wanted, Math::min);
    lowest = Math.max(lowest, allowed);
    return allowed;
  }
}

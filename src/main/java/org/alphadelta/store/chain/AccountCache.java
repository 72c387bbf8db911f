package org.alphadelta.store.chain;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateReader;

/**
 * A lock-free, thread-safe cache of recently read accounts. The accounts of one transfer are read
 * several times, from its arrival in the mempool to its execution in a block. {@link NodeCache} is
 * too small to hold the state tree nodes for all accounts of a full block.
 */
final class AccountCache implements StateReader {
  /** The number of cache slots, a power of two. An account takes about 350 bytes. */
  private static final int SLOTS = 8_192;

  private final StateReader nodes;
  private final AtomicReferenceArray<Found> accounts;

  /** Creates a reader with the given slots, which the readers of all heights share. */
  AccountCache(StateReader nodes, AtomicReferenceArray<Found> accounts) {
    this.nodes = nodes;
    this.accounts = accounts;
  }

  static AtomicReferenceArray<Found> slots() {
    return new AtomicReferenceArray<>(SLOTS);
  }

  @Override
  public StateNode read(Stored node) {
    return nodes.read(node);
  }

  @Override
  public void remember(Found found) {
    accounts.setRelease(slot(found.key()), found);
  }

  @Override
  public Optional<Found> recall(Bytes key) {
    return Optional.ofNullable(accounts.getAcquire(slot(key)))
        .filter(found -> found.key().equals(key));
  }

  private static int slot(Bytes key) {
    return key.hashCode() & SLOTS - 1;
  }
}

package org.alphadelta.store.chain;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateReader;

/**
 * The accounts that were read lately. One transfer has its accounts read when it is screened,
 * admitted, proposed and executed; a full block has more pages above its accounts than {@link
 * NodeCache} holds. Any thread may use it, without a lock.
 */
final class AccountCache implements StateReader {
  /** Places, a power of two; an account takes about 350 bytes. */
  private static final int PLACES = 8_192;

  private final StateReader nodes;
  private final AtomicReferenceArray<Found> accounts = new AtomicReferenceArray<>(PLACES);

  AccountCache(StateReader nodes) {
    this.nodes = nodes;
  }

  @Override
  public StateNode read(Stored node) {
    return nodes.read(node);
  }

  @Override
  public void remember(Found found) {
    accounts.setRelease(place(found.key()), found);
  }

  @Override
  public Optional<Found> recall(Bytes key) {
    return Optional.ofNullable(accounts.getAcquire(place(key)))
        .filter(found -> found.key().equals(key));
  }

  private static int place(Bytes key) {
    return key.hashCode() & PLACES - 1;
  }
}

package org.alphadelta.actor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.sync.HeaderRange;
import org.alphadelta.store.disk.StoreDamage;

/**
 * The block stores that this node has open, so that it can serve their headers on every connection.
 * Thread-safe.
 */
public final class OpenStores {
  private final Map<ChainId, BlockStore> stores = new HashMap<>();

  public synchronized void add(ChainId chain, BlockStore store) {
    stores.put(chain, store);
  }

  /** Waits for a read in progress. Call it before the store is closed. */
  public synchronized void remove(BlockStore store) {
    stores.values().remove(store);
  }

  /** Returns the headers of a range newest first, or none if any is missing. Blocks on the disk. */
  public synchronized List<Header> headers(HeaderRange range) {
    BlockStore store = stores.get(range.chain());
    try {
      return store == null ? List.of() : range.read(store::header);
    } catch (StoreDamage reported) {
      // The store has reported the damage, and the node is stopping.
      return List.of();
    }
  }
}

package org.alphadelta.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.store.disk.StoreDamage;

/**
 * The block stores that this node has open, so that it can prove their blocks on every connection,
 * and prove heights to its signer. Thread-safe.
 */
public final class OpenStores {
  private final Map<ChainId, BlockStore> stores = new ConcurrentHashMap<>();
  private final Map<Hash, List<Runnable>> onRequest = new ConcurrentHashMap<>();
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  public void add(ChainId chain, BlockStore store) {
    stores.put(chain, store);
  }

  /** Waits for a read in progress. Call it before the store is closed. */
  public void remove(BlockStore store) {
    lock.writeLock().lock();
    try {
      stores.values().remove(store);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Returns the height from which this node has every block of a chain, or 0 if it has none. */
  public long blocksFrom(ChainId chain) {
    return read(chain, store -> Optional.of(store.height() == 0 ? 0 : store.pruned() + 1))
        .orElse(0L);
  }

  /**
   * Reads from a chain's store, or returns empty if it is not open. Readers do not wait for each
   * other.
   */
  public <T> Optional<T> read(ChainId chain, Function<BlockStore, Optional<T>> reading) {
    lock.readLock().lock();
    try {
      return Optional.ofNullable(stores.get(chain)).flatMap(reading);
    } catch (StoreDamage reported) {
      // The store has reported the damage, and the node is stopping.
      return Optional.empty();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Registers an action that makes an open store's tree available to peers. It must not block. */
  public void onRequest(Hash root, Runnable action) {
    onRequest.merge(
        root,
        List.of(action),
        (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
  }

  /** A peer has asked for a tree. Runs its actions, each of which runs only once. */
  public void requested(Hash root) {
    Optional.ofNullable(onRequest.remove(root)).orElse(List.of()).forEach(Runnable::run);
  }
}

package org.alphadelta.node.runtime;

import com.google.common.collect.EvictingQueue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The block stores that this node has open, so that it can prove their blocks on every connection,
 * prove heights to its signer, and date journal events. Thread-safe.
 */
public final class OpenStores {
  /** An hour of both chains at a block a second. An unreported absence is no older. */
  private static final int RECENT_BLOCKS = 7_200;

  private record Dated(ChainId chain, long height, long millis) {}

  private final Queue<Dated> recent = EvictingQueue.create(RECENT_BLOCKS);
  private final Map<ChainId, BlockStore> stores = new ConcurrentHashMap<>();
  private final Map<Hash, List<Runnable>> onRequest = new ConcurrentHashMap<>();
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** The times of blocks that this node knows from proofs, by hash. An upgrade adds a few. */
  private final Map<Hash, Long> provenMillis = new ConcurrentHashMap<>();

  /** Lets {@link #findBlockTimeMillis} find a verified header that no open store may have. */
  public void recordProvenBlockTime(Header header) {
    provenMillis.put(header.hash(), header.timeMillis());
  }

  /** Returns a block's time, or empty if this node lacks the block. It may read from the disk. */
  public Optional<Long> findBlockTimeMillis(FromBlock.Place place) {
    return Optional.ofNullable(provenMillis.get(place.hash()))
        .or(
            () ->
                stores.keySet().stream()
                    .filter(chain -> chain.kind() == place.kind())
                    .sorted(Comparator.comparing(ChainId::genesis))
                    .flatMap(chain -> read(chain, store -> store.header(place.height())).stream())
                    .filter(header -> place.matches(alphaGenesisOf(header.chain()), header))
                    .map(Header::timeMillis)
                    .findFirst());
  }

  /** Remembers a new block's time, which the journal still needs if the store fails. */
  public void recordBlockTime(ChainId chain, Header header) {
    synchronized (recent) {
      recent.add(new Dated(chain, header.height(), header.timeMillis()));
    }
  }

  /** Returns a block's time, or empty if this node lacks it. Only an old one is read from disk. */
  public Optional<Long> findBlockTimeMillis(ChainId chain, long height) {
    Optional<Dated> known;
    synchronized (recent) {
      known =
          recent.stream()
              .filter(one -> one.height() == height && one.chain().equals(chain))
              .findAny();
    }
    return known
        .map(Dated::millis)
        .or(() -> read(chain, store -> store.header(height)).map(Header::timeMillis));
  }

  /** A node has one pair for each network and generation. */
  private Hash alphaGenesisOf(ChainId chain) {
    return stores.keySet().stream()
        .filter(
            other ->
                other.kind() == ChainKind.ALPHA
                    && other.network() == chain.network()
                    && other.generation() == chain.generation())
        .findAny()
        .orElse(chain)
        .genesis();
  }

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
  public long firstStoredHeight(ChainId chain) {
    return read(chain, store -> Optional.of(store.height() == 0 ? 0 : store.prunedHeight() + 1))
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
  public void addTreeRequestListener(Hash root, Runnable action) {
    onRequest.merge(
        root,
        List.of(action),
        (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
  }

  /** A peer has asked for a tree. Runs its actions, each of which runs only once. */
  public void onTreeRequested(Hash root) {
    Optional.ofNullable(onRequest.remove(root)).orElse(List.of()).forEach(Runnable::run);
  }
}

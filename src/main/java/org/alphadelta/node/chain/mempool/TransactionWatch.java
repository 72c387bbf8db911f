package org.alphadelta.node.chain.mempool;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;

/**
 * Lets a thread wait until some accepted transactions of one chain have left the {@link Mempool}.
 * The mempool writes here, and any thread may read.
 */
public final class TransactionWatch {
  /**
   * How a transaction has left the mempool. If both parts are empty, only the chain's index can
   * tell.
   *
   * @param height the height of its block
   * @param drop why it was dropped. Another node may still have put it into a block.
   */
  public record Exit(Optional<Long> height, Optional<Rejection> drop) {
    static final Exit UNKNOWN = new Exit(Optional.empty(), Optional.empty());
  }

  private final ChainId chain;
  private final List<Hash> ids;
  private final Map<Hash, Exit> exits;
  private final CountDownLatch ended = new CountDownLatch(1);

  public TransactionWatch(ChainId chain, List<Hash> ids) {
    this.chain = chain;
    this.ids = ids.stream().distinct().toList();
    this.exits = new ConcurrentHashMap<>(ids.size());
  }

  public ChainId chain() {
    return chain;
  }

  public List<Hash> ids() {
    return ids;
  }

  /** Records a transaction's exit. The last one ends the wait. */
  public void recordExit(Hash id, Exit exit) {
    exits.put(id, exit);
    if (isComplete()) {
      endWait();
    }
  }

  /** Returns empty while the transaction is not known to have left the mempool. */
  public Optional<Exit> findExit(Hash id) {
    return Optional.ofNullable(exits.get(id));
  }

  public boolean isComplete() {
    return exits.size() == ids.size();
  }

  /** Ends the wait, even if transactions are pending. */
  public void endWait() {
    ended.countDown();
  }

  /** Blocks for at most so long, and returns whether the wait has ended. */
  public boolean await(long nanos) throws InterruptedException {
    return ended.await(nanos, TimeUnit.NANOSECONDS);
  }
}

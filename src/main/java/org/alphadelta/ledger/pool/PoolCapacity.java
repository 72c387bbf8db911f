package org.alphadelta.ledger.pool;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.LedgerRejections;
import org.jspecify.annotations.Nullable;

/**
 * Counts what a pool holds, and for whom. Governance has room of its own, with places for each
 * member. Of the room for transfers, sources that are no members take three quarters together and
 * half alone; a sender's queue is bounded whoever brings it.
 */
final class PoolCapacity {
  static final int MAX_PER_SENDER = 1_000;
  static final int MAX_GOVERNANCE_PER_SENDER = 20;
  static final int MAX_GOVERNANCE = 4 * Committee.MAX_MEMBERS;

  private final int most;
  private final Map<String, Integer> transfersBySource = new LinkedHashMap<>();
  private int transfers;
  private int transfersOfOthers;
  private int governance;

  /**
   * @param most transfers
   */
  PoolCapacity(int most) {
    this.most = most;
  }

  /** Why one more transaction of this sender and source has no room. */
  Optional<Rejection> check(boolean governs, SenderQueue queue, TransactionPool.Source source) {
    Optional<Rejection> ofSender = full("of this sender", queue.size(), MAX_PER_SENDER);
    if (governs) {
      return ofSender
          .or(() -> full("governance of this sender", queue.governing(), MAX_GOVERNANCE_PER_SENDER))
          .or(() -> full("governance", governance, MAX_GOVERNANCE));
    }
    Optional<Rejection> found = ofSender.or(() -> full("transfers", transfers, most));
    return source.member()
        ? found
        : found
            .or(() -> full("transfers of others than members", transfersOfOthers, most - most / 4))
            .or(() -> full("transfers of this source", of(source), most - most / 2));
  }

  private static Optional<Rejection> full(String what, int found, int most) {
    return found < most
        ? Optional.empty()
        : Optional.of(LedgerRejections.poolFull(what, found, most));
  }

  int taken() {
    return transfers + governance;
  }

  void added(PooledTransaction one) {
    count(one, 1);
  }

  void removed(PooledTransaction one) {
    count(one, -1);
  }

  private void count(PooledTransaction one, int by) {
    if (one.governs()) {
      governance += by;
      return;
    }
    transfers += by;
    if (!one.source().member()) {
      transfersOfOthers += by;
      transfersBySource.merge(one.source().name(), by, PoolCapacity::sum);
    }
  }

  /** Nothing is kept of a source that has nothing here. */
  private static @Nullable Integer sum(int before, int by) {
    return before + by == 0 ? null : before + by;
  }

  private int of(TransactionPool.Source source) {
    return transfersBySource.getOrDefault(source.name(), 0);
  }
}

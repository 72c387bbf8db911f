package org.alphadelta.ledger.pool;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.LedgerRejections;
import org.jspecify.annotations.Nullable;

/**
 * Counts the transactions in the mempool and enforces its limits.
 *
 * <p>Governance transactions have their own quota, so transfers cannot crowd them out. Transfers
 * are also limited by the peer or local HTTP port that delivered them. All such sources outside the
 * committee may together fill three quarters of the transfer quota, and a single one at most half.
 * Every sending account also has its own limit.
 *
 * <p>Local clients have a separate quota of twice as many transfers, which by default fills a
 * block. It also limits their bytes, so that long memos cannot double the heap that the mempool
 * needs.
 */
final class PoolCapacity {
  static final int MAX_PER_SENDER = 1_000;
  static final int MAX_GOVERNANCE_PER_SENDER = 20;
  static final int MAX_GOVERNANCE = 4 * Committee.MAX_MEMBERS;

  /** The average size in bytes up to which local clients can use their whole quota. */
  static final int LOCAL_TRANSFER_BYTES = 256;

  private final int most;
  private int local;
  private long localBytes;
  private final Map<String, Integer> transfersBySource = new LinkedHashMap<>();
  private int transfers;
  private int transfersOfOthers;
  private int governance;

  /**
   * Creates the counters for an empty mempool.
   *
   * @param most the maximum number of transfers
   */
  PoolCapacity(int most) {
    this.most = most;
  }

  /**
   * Returns a rejection if one more transaction would exceed a mempool limit: for its kind, for its
   * sending account, or for the peer or port that delivered it.
   */
  Optional<Rejection> check(boolean governs, SenderQueue queue, TransactionPool.Source source) {
    Optional<Rejection> ofSender =
        full("transactions of this sender", queue.size(), MAX_PER_SENDER);
    if (governs) {
      return ofSender
          .or(
              () ->
                  full(
                      "governance transactions of this sender",
                      queue.governing(),
                      MAX_GOVERNANCE_PER_SENDER))
          .or(() -> full("governance transactions", governance, MAX_GOVERNANCE));
    }
    if (source.equals(TransactionPool.Source.LOCAL)) {
      int room = localBytes < 2L * most * LOCAL_TRANSFER_BYTES ? 2 * most : local;
      return ofSender.or(() -> full("transfers from local clients", local, room));
    }
    Optional<Rejection> found = ofSender.or(() -> full("transfers", transfers, most));
    return source.member()
        ? found
        : found
            .or(() -> full("transfers from non-members", transfersOfOthers, most - most / 4))
            .or(() -> full("transfers from this source", of(source), most - most / 2));
  }

  private static Optional<Rejection> full(String what, int found, int most) {
    return found < most
        ? Optional.empty()
        : Optional.of(LedgerRejections.poolFull(what, found, most));
  }

  int taken() {
    return transfers + local + governance;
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
    if (one.source().equals(TransactionPool.Source.LOCAL)) {
      local += by;
      localBytes += (long) by * one.size();
      return;
    }
    transfers += by;
    if (!one.source().member()) {
      transfersOfOthers += by;
      transfersBySource.merge(one.source().name(), by, PoolCapacity::sum);
    }
  }

  /**
   * Adds {@code by} to the number of pending transfers from one peer or port. Returns null for a
   * sum of zero, so that {@link Map#merge} removes the entry.
   */
  private static @Nullable Integer sum(int before, int by) {
    return before + by == 0 ? null : before + by;
  }

  private int of(TransactionPool.Source source) {
    return transfersBySource.getOrDefault(source.name(), 0);
  }
}

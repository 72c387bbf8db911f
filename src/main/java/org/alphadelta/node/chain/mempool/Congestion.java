package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;

/**
 * Decides when a chain is so far behind that a validator's {@link Mempool} refuses clients'
 * transfers. A peer can deliver transfers that no proposer has. So a block is overdue only if a
 * client's transfer waits for it too, and the largest shares of validators do not count as pending.
 *
 * <p>Other nodes cannot tell that a block is overdue, because none of their transfers may have
 * reached a proposer. They refuse clients only when their quota is full.
 */
final class Congestion {
  /**
   * The congestion threshold. If this many transactions are pending and the next block is overdue,
   * transfers from the public HTTP port are refused. More transactions would make the overdue block
   * so large that it missed its round, and later rounds would be slower still.
   */
  static final int CONGESTED = 256;

  static final Duration CONGESTED_AFTER = Duration.ofMillis(500);

  private final MonotonicClock clock;

  /**
   * The time since which the pending transactions have been waiting for a block. It is reset by
   * each block, and when a client's transfer finds no other in the mempool. The minimum block
   * interval does not count as waiting, so this time may lie in the future.
   */
  private long waitingSinceMillis;

  /**
   * The number of transactions that stayed pending although the chain produced an empty block. The
   * validator that proposed that block may never have received them, so they do not count as a sign
   * that the chain is congested.
   */
  private int passedOver;

  Congestion(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * A block has taken {@code included} transactions and left {@code pending}. The next block cannot
   * come within {@code pause}.
   */
  void onBlockCommitted(int included, int pending, Duration pause) {
    waitingSinceMillis = clock.millis() + pause.toMillis();
    passedOver = included == 0 ? pending : Math.min(passedOver, pending);
  }

  /** The mempool has a client's transfer, and had none before. */
  void onFirstClientTransfer() {
    waitingSinceMillis = Math.max(clock.millis(), waitingSinceMillis);
  }

  /** The expired transactions have been dropped, and {@code pending} are left. */
  void onExpiredDropped(int pending) {
    passedOver = Math.min(passedOver, pending);
  }

  /** Returns the pool's verdicts on a batch, with clients' transfers refused during congestion. */
  List<Check> refuseIfCongested(Mempool.Batch batch, List<Check> checks, PendingTransactions pool) {
    boolean overdue =
        Mempool.isFromHttpPort(batch.source())
            && pool.hasTransfersOfClients()
            && clock.millis() - waitingSinceMillis > CONGESTED_AFTER.toMillis();
    int waiting = overdue ? pool.sizeWithoutLargestValidatorShares() - passedOver : 0;
    if (waiting < CONGESTED) {
      return checks;
    }
    Check overloaded =
        new Check.Refused(
            Rejection.of(
                LedgerRejections.MEMPOOL_FULL,
                waiting + " transactions are waiting for an overdue block. Try again later."));
    return IntStream.range(0, checks.size())
        .mapToObj(
            i ->
                checks.get(i) instanceof Check.Applies && batch.transactions().get(i).isTransfer()
                    ? overloaded
                    : checks.get(i))
        .toList();
  }
}

package org.alphadelta.actor.chain;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.ledger.LedgerRejections;
import org.alphadelta.ledger.pool.TransactionPool.Check;

/** Decides when a chain is so far behind that the {@link Mempool} refuses clients' transfers. */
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
   * each block, and when a transaction enters an empty mempool. The minimum block interval does not
   * count as waiting, so this time may lie in the future.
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
  void advanced(int included, int pending, Duration pause) {
    waitingSinceMillis = clock.millis() + pause.toMillis();
    passedOver = included == 0 ? pending : Math.min(passedOver, pending);
  }

  /** Transactions have entered an empty mempool. */
  void firstArrived() {
    waitingSinceMillis = Math.max(clock.millis(), waitingSinceMillis);
  }

  /** The expired transactions have been dropped, and {@code pending} are left. */
  void swept(int pending) {
    passedOver = Math.min(passedOver, pending);
  }

  /** Returns the pool's verdicts on a batch, with clients' transfers refused during congestion. */
  List<Check> screen(Mempool.Batch batch, List<Check> checks, int pending) {
    int waiting = pending - passedOver;
    if (!Mempool.isPort(batch.source())
        || waiting < CONGESTED
        || clock.millis() - waitingSinceMillis <= CONGESTED_AFTER.toMillis()) {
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

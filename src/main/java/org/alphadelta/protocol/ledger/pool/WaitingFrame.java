package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A peer's verified transactions that this node has not taken yet. They wait in the {@link
 * WaitingRoom}, or at a sentry in the {@link LinkQueue} to its validator.
 */
public final class WaitingFrame implements LinkQueue.Item {
  private final Source source;
  private final Deque<SignedTransaction> rest;
  private final Runnable onEnd;

  /**
   * Creates a frame.
   *
   * @param transactions at least one
   * @param onEnd runs once, when all have been taken or abandoned
   */
  public WaitingFrame(Source source, List<SignedTransaction> transactions, Runnable onEnd) {
    this.source = source;
    this.rest = new ArrayDeque<>(transactions);
    this.onEnd = onEnd;
  }

  Source source() {
    return source;
  }

  @Override
  public boolean isGone() {
    return rest.isEmpty();
  }

  /** Offers the next transaction to {@code tryTake}, which returns false to let it wait. */
  RoundRobin.Turn offerNext(Predicate<SignedTransaction> tryTake) {
    if (isGone()) {
      return RoundRobin.Turn.FINISHED;
    }
    if (!tryTake.test(rest.getFirst())) {
      return RoundRobin.Turn.BLOCKED;
    }
    rest.remove();
    if (!isGone()) {
      return RoundRobin.Turn.ADVANCED;
    }
    onEnd.run();
    return RoundRobin.Turn.FINISHED;
  }

  /** Gives up the rest, because a connection has closed. The peer still holds them. */
  public void abandon() {
    if (!isGone()) {
      rest.clear();
      onEnd.run();
    }
  }
}

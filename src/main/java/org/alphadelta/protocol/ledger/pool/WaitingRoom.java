package org.alphadelta.protocol.ledger.pool;

import java.util.function.BiPredicate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The peers' frames that wait for room in the mempool. Their shares divide the room that a block
 * frees, one transfer at a time. A connection has at most one frame here.
 */
public final class WaitingRoom {
  private final RoundRobin<WaitingFrame> frames = new RoundRobin<>();
  private final BiPredicate<SignedTransaction, Source> tryTake;

  /**
   * Creates an empty room.
   *
   * @param tryTake adds or refuses a transaction, or returns false if it {@link
   *     TransactionPool#mustWait}
   */
  public WaitingRoom(BiPredicate<SignedTransaction, Source> tryTake) {
    this.tryTake = tryTake;
  }

  /**
   * Takes what has room, and lets the rest wait. A new frame overtakes nobody, because while others
   * wait, only its own reserve can have room.
   */
  public void add(WaitingFrame frame) {
    RoundRobin.Turn turn = RoundRobin.Turn.ADVANCED;
    while (turn == RoundRobin.Turn.ADVANCED) {
      turn = offerNext(frame);
    }
    if (turn == RoundRobin.Turn.BLOCKED) {
      frames.add(frame.source().share(), frame);
    }
  }

  /** Call this whenever transactions have left the mempool. */
  public void admitWaiting() {
    frames.removeIf(WaitingFrame::isGone);
    frames.serve(this::offerNext);
  }

  private RoundRobin.Turn offerNext(WaitingFrame frame) {
    return frame.offerNext(signed -> tryTake.test(signed, frame.source()));
  }
}

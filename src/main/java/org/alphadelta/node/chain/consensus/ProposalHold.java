package org.alphadelta.node.chain.consensus;

import java.util.HashSet;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.protocol.ledger.BlockExecutor;

/**
 * Holds a machine's new block back until a ping has shown that it would arrive in time (consensus
 * rule 37). A machine with bad links or a wrong clock thus leaves the validator's proposal to its
 * siblings. At a deadline it proposes after all, because they may be down or no better off.
 *
 * <p>Not thread-safe.
 */
final class ProposalHold {
  /** How soon an answer must come. A fit sibling has proposed by then. */
  private static final long ANSWER_MILLIS = 400;

  /** A block from the future fails for certain, so even a badly connected sibling goes first. */
  private static final long FAST_CLOCK_MILLIS = 500;

  /** Limits the cost on a chain with a long block interval, if no machine is fit. */
  private static final long MAX_IDLE_MILLIS = 5_000;

  private static final long MAX_SKEW_MILLIS = BlockExecutor.MAX_DRIFT_MILLIS / 2;

  private final int members;
  private final PublicKey self;
  private final long clockAheadMillis;
  private final Set<PublicKey> answered = new HashSet<>();

  /**
   * Begins a hold in a committee of this many members.
   *
   * @param clockAheadMillis this machine's clock minus the sum of the last block's time and age.
   *     That shows a jump at once, which the clocks that peers announce would not.
   */
  ProposalHold(int members, PublicKey self, long clockAheadMillis) {
    this.members = members;
    this.self = self;
    this.clockAheadMillis = clockAheadMillis;
  }

  /** Takes a member's answer to the ping. A sibling answers under the validator's own key. */
  void recordAnswer(PublicKey member, long afterMillis) {
    if (afterMillis <= ANSWER_MILLIS) {
      answered.add(member);
    }
  }

  /** Returns whether the block may go now. A sibling is enough, because it passes the block on. */
  boolean isReleased() {
    return Math.abs(clockAheadMillis) <= MAX_SKEW_MILLIS
        && (answered.contains(self) || Quorum.isConsensusQuorum(answered.size() + 1, members));
  }

  /**
   * Returns the longest hold.
   *
   * @param idleMillis how much longer a sibling may wait for a transaction. It may lack those that
   *     this machine has.
   */
  long deadlineMillis(long idleMillis) {
    if (clockAheadMillis < -MAX_SKEW_MILLIS) {
      return ANSWER_MILLIS; // the block is valid, and only its time is stale
    }
    return Math.clamp(idleMillis, 0, MAX_IDLE_MILLIS)
        + (clockAheadMillis > MAX_SKEW_MILLIS ? FAST_CLOCK_MILLIS : ANSWER_MILLIS);
  }
}

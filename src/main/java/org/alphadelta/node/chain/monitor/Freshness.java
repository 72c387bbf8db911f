package org.alphadelta.node.chain.monitor;

import org.alphadelta.protocol.ledger.BlockAge;

/**
 * Whether this node's copy of a chain is up to date. It depends only on certified blocks and on
 * this node's clock, never on a height that a peer claims.
 *
 * @param ageMillis this node's clock minus the newest block's timestamp; 0 if it does not matter
 * @param checkpointHeight the next checkpoint that this node has not reached, or 0
 */
public record Freshness(State state, long ageMillis, long checkpointHeight) {
  public enum State {
    /** The newest block is recent, or the chain may not produce its first block yet. */
    CURRENT,
    /** This node has no block, so nothing shows where the chain is. */
    EMPTY,
    /** The newest block is so old that the chain should have produced further blocks. */
    OLD,
    /** This node is applying earlier blocks in quick succession. */
    CATCHING_UP,
    /** The newest block's timestamp is in the future, and no block has arrived since the start. */
    UNDATED,
    /** This node has not reached its pinned block, or a known change of the committee. */
    BELOW_CHECKPOINT,
    /** This node lacks the proof that its next block precedes the checkpoint. */
    AWAITS_PROOF,
    /** This node's blocks do not lead to a checkpoint that peers have shown. */
    DIVERGED,
    /** Peers have proven two histories of the chain. */
    DISPUTED,

    /** This node has left the chain in an upgrade, and the chain continues without it. */
    LEFT,
    /** An upgrade has ended the chain, and this node should move to its successor. */
    ENDED,
    /** An upgrade has ended the chain, and the operator has chosen to serve its history. */
    ARCHIVED
  }

  public Freshness(State state, long ageMillis) {
    this(state, ageMillis, 0);
  }

  public static Freshness of(State state) {
    return new Freshness(state, 0);
  }

  /** Returns whether the chain is disputed or below a checkpoint. */
  public boolean isDisputedOrBelowCheckpoint() {
    return checkpointHeight > 0 || state == State.DISPUTED;
  }

  public boolean isCurrent() {
    return state == State.CURRENT || state == State.ARCHIVED;
  }

  /**
   * Returns whether the node lacks blocks. A block that is old only by a fast clock does not count.
   *
   * @param clockAheadMillis this machine's clock minus the clocks of the committee
   */
  public boolean isBehind(long clockAheadMillis) {
    boolean fastClock = clockAheadMillis > FreshnessCheck.DELAY_MILLIS;
    return isDisputedOrBelowCheckpoint()
        || state == State.CATCHING_UP
        || (state == State.OLD && !fastClock);
  }

  /** Returns the freshness of the same chain on a node that does not follow upgrades. */
  public Freshness forArchiveNode() {
    return state == State.ENDED ? of(State.ARCHIVED) : this;
  }

  /** Returns a description for the operator. */
  public String sentence() {
    long seconds = Math.abs(ageMillis) / 1000;
    return switch (state) {
      case CURRENT ->
          BlockAge.of(ageMillis).isPresent()
              ? "ok"
              : "the newest block is dated "
                  + seconds
                  + " s in the future, but blocks arrive at a normal pace";
      case EMPTY -> "this node has no block yet";
      case OLD ->
          "the newest block is "
              + seconds
              + " s old: this node is behind, the chain is stalled, or this machine's clock is fast";
      case CATCHING_UP -> "this node is catching up";
      case UNDATED ->
          "the newest block is dated " + seconds + " s in the future; waiting for a further block";
      case BELOW_CHECKPOINT ->
          "this node has not reached block "
              + checkpointHeight
              + ", which is pinned or changes the committee";
      case AWAITS_PROOF ->
          "this node waits for a peer's proof that its next block precedes block "
              + checkpointHeight;
      case DIVERGED ->
          "this node's blocks do not lead to the change of the committee in block "
              + checkpointHeight
              + "; pin a recent block";
      case DISPUTED -> "peers have proven two histories of this chain; pin a recent block";
      case LEFT -> "this node has left the chain, which continues without it";
      case ENDED -> "an upgrade has ended the chain, and this node does not run its successor yet";
      case ARCHIVED -> "the chain has ended, and this node has its last block";
    };
  }
}

package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.Hash;

/**
 * An input to the {@link RoundState}. Each input is a condition of the paper's Algorithm 1 that has
 * become true, not a network message.
 */
public sealed interface RoundInput {
  /**
   * Starts a round (paper line 11). {@code proposer} is true if this validator proposes in that
   * round.
   */
  record NewRound(int round, boolean proposer) implements RoundInput {}

  /** The block that the proposer requested has been built (paper line 18). */
  record ProposeValue(Hash value) implements RoundInput {}

  /** This round has a proposal for a new block, and the block is valid (paper line 22). */
  record Proposed(Hash value) implements RoundInput {}

  /**
   * This round has a proposal for a new block, and the block is invalid (paper lines 22 and 26).
   */
  record ProposedInvalid() implements RoundInput {}

  /**
   * This round has a re-proposal of a valid block, and the polka of its valid round is known (paper
   * line 28).
   */
  record ProposalAndPolkaPrevious(Hash value, int validRound) implements RoundInput {}

  /**
   * This round has a re-proposal with a known polka, but the block is invalid (paper lines 28 and
   * 32).
   */
  record InvalidProposalAndPolkaPrevious(int validRound) implements RoundInput {}

  /** A quorum has prevoted, for any mix of values and nil (paper line 34). */
  record PolkaAny() implements RoundInput {}

  /** A quorum has prevoted for this round's proposal, and the block is valid (paper line 36). */
  record ProposalAndPolkaCurrent(Hash value) implements RoundInput {}

  /** A quorum has prevoted nil (paper line 44). */
  record PolkaNil() implements RoundInput {}

  /** A quorum has precommitted, for any mix of values and nil (paper line 47). */
  record PrecommitAny() implements RoundInput {}

  /** A quorum has precommitted a valid proposal, in any round (paper line 49). */
  record ProposalAndPrecommitQuorum(int round, Hash value) implements RoundInput {}

  /** More than a third of the validators have voted in a later round (paper line 55). */
  record Skip(int round) implements RoundInput {}

  /** A propose, prevote or precommit timer has expired (paper lines 57, 61 and 65). */
  record Elapsed(Timeout timeout) implements RoundInput {}

  /**
   * The polka of an earlier round became known only after that round ended. Its block becomes the
   * valid value, so it can be proposed again. The Tendermint paper has no such rule (addition (b)
   * in {@code docs/reference/consensus-rules.md}).
   */
  record LatePolka(Hash value, int round) implements RoundInput {}
}

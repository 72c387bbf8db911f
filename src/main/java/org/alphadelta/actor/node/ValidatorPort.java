package org.alphadelta.actor.node;

import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Draft;

/** The admin commands that need the validator key. No method blocks. */
public interface ValidatorPort {
  CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot);

  /**
   * Signs a transaction with one of this validator's keys and submits it. Use {@link #castVote} for
   * votes on upgrades, because they must be journaled first. A validator change, or a vote on one,
   * is journaled and resent by this method.
   */
  CompletionStage<CommandResult> submit(ChainKind kind, Draft draft);

  /** Retries a blocked upgrade now. An accepted result carries the proposal id. */
  CompletionStage<CommandResult> retryUpgrade();
}

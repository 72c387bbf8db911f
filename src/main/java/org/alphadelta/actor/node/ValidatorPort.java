package org.alphadelta.actor.node;

import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Payload;

/** The admin commands that need the validator key. No method blocks. */
public interface ValidatorPort {
  CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot);

  /**
   * Signs the payload as the next transaction of this validator's account and submits it. Use
   * {@link #castVote} for votes, because they must be journaled first.
   */
  CompletionStage<CommandResult> submit(ChainKind kind, Payload payload);

  /** Retries a blocked upgrade now. An accepted result carries the proposal id. */
  CompletionStage<CommandResult> retryUpgrade();
}

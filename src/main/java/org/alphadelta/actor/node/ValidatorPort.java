package org.alphadelta.actor.node;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Payload;

/** The admin commands that need the validator key. No method blocks. */
public interface ValidatorPort {
  CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot);

  /**
   * Signs the payload as the next transaction of this validator's account and submits it. Use
   * {@link #castVote} for votes on upgrades, because they must be journaled first. A validator
   * change, or a vote on one, is journaled and resent by this method.
   *
   * @param sender the key that pays a transfer; empty for the current key
   */
  CompletionStage<CommandResult> submit(
      ChainKind kind, Optional<PublicKey> sender, Payload payload);

  /** Retries a blocked upgrade now. An accepted result carries the proposal id. */
  CompletionStage<CommandResult> retryUpgrade();
}

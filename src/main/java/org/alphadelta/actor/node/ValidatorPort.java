package org.alphadelta.actor.node;

import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Payload;

/**
 * Port for the commands that only the node with the validator's key carries out; for the admin port
 * alone. No call blocks.
 */
public interface ValidatorPort {
  CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot);

  /**
   * Signs an operation as the next transaction of this node's account and submits it. A vote is
   * journaled first: {@link #castVote}.
   */
  CompletionStage<CommandResult> submit(ChainKind kind, Payload payload);

  /** Has a blocked upgrade tried again now; accepted with the id of its proposal. */
  CompletionStage<CommandResult> retryUpgrade();
}

package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import org.alphadelta.core.Signer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Asks a validator's signer for a vote, as the mempool does when the operator has typed it. */
public final class TypedVotes {
  private TypedVotes() {}

  /** Throws {@code SignerRefused} if the vote is not signed. */
  public static void sign(NodeEnvironment node, ChainHead alpha, Payload vote) {
    Signer key = node.validatorIn(alpha.committee()).orElseThrow();
    long sequence = alpha.state().account(key.publicKey()).nextSequence();
    Transaction transaction = new Transaction(alpha.chain(), key.publicKey(), sequence, vote);
    var unused =
        key.forCommand(Duration.ofHours(1))
            .request(transaction.signingBytes(), VoteContext.of(alpha.chain(), alpha.state(), vote))
            .poll()
            .orElseThrow();
  }
}

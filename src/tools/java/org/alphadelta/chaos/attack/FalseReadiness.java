package org.alphadelta.chaos.attack;

import java.util.List;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signer;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.PeerMessage;

/** Reports a wrong genesis, and keeps the honest node's true report off the chain. */
final class FalseReadiness extends GovernanceAttack {
  FalseReadiness(AttackerState.Source source) {
    super(
        source,
        "false-readiness",
        "Reports that it is ready for another genesis than the proposed one, at every height and also without a Yes vote.",
        "It does not count as ready, and no block holds a second report or a report without a Yes.",
        Need.MEMBER,
        Need.UPGRADE);
  }

  @Override
  void attackAtHeight(Turn turn) {
    turn.findNextActivatingProposal()
        .map(proposal -> forgeReadiness(proposal.id(), proposal.alpha()))
        .ifPresent(report -> turn.signAndBroadcast("reports a false readiness", List.of(report)));
  }

  private static Payload forgeReadiness(Hash proposal, Hash alpha) {
    return new Payload.AttestReadiness(proposal, alpha, Forger.wrongHash());
  }

  @Override
  public void sending(Message message, Context context) {
    super.sending(message, context);
    Signer signer = context.host().signer();
    if (message.content() instanceof PeerMessage.TransactionGossip(var transactions)) {
      message.replace(new PeerMessage.TransactionGossip(falsifyOwnReadiness(transactions, signer)));
    } else if (message
        .block()
        .map(Block::transactions)
        .filter(all -> !falsifyOwnReadiness(all, signer).equals(all))
        .isPresent()) {
      message.drop();
    }
  }

  private static List<SignedTransaction> falsifyOwnReadiness(
      List<SignedTransaction> all, Signer signer) {
    return all.stream().map(one -> falsifyOwnReadiness(one, signer)).toList();
  }

  private static SignedTransaction falsifyOwnReadiness(SignedTransaction signed, Signer signer) {
    Transaction t = signed.transaction();
    return t.payload() instanceof Payload.AttestReadiness ready
            && t.sender().equals(signer.publicKey())
        ? SignedTransaction.sign(
            new Transaction(
                t.chain(),
                t.sender(),
                t.sequence(),
                forgeReadiness(ready.proposal(), ready.alpha())),
            signer)
        : signed;
  }
}

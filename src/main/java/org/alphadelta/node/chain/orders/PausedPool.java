package org.alphadelta.node.chain.orders;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.OwnTransactions;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Stands in for the mempool of a target chain that has not opened yet, so that an order can be
 * signed while the operator's command lasts. It holds nothing: the {@link OrderKeeper} stores the
 * order, and submits it when the chain opens.
 *
 * @param source the chain whose accounts the target inherits
 */
record PausedPool(ChainId chain, LedgerView source) implements OwnTransactions.Pool {
  @Override
  public Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce) {
    return source
        .state()
        .receipt(sender, nonce)
        .filter(receipt -> KeptOrder.counts(receipt, source))
        .map(LedgerRejections::nonceUsed);
  }

  @Override
  public Transaction buildTransaction(Signer sender, Draft draft) {
    long next = source.state().account(sender.publicKey()).nextSequence();
    return new Transaction(
        chain, sender.publicKey(), draft.sequence().orElse(next), draft.payload());
  }

  @Override
  public Optional<Bytes> signerContext(Payload payload) {
    return Optional.empty();
  }

  @Override
  public Optional<SignedTransaction> findLastPending(PublicKey sender) {
    return Optional.empty();
  }

  @Override
  public CommandResult storeAndAdd(SignedTransaction signed) {
    return new KeptOrder(signed)
        .checkPayable(source)
        .<CommandResult>map(CommandResult.Refused::new)
        .orElseGet(() -> new CommandResult.Accepted(signed.id()));
  }
}

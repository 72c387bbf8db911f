package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Proves what has become of a transaction. The node's word only says where to look. Methods return
 * empty while the outcome is open, and throw an {@link OperatorError} if a proof is false or
 * missing.
 */
public record OutcomeProver(ProvenChains chains, Deadline deadline) {
  /** Returns the final outcome of a transaction, or empty while none can be proven. */
  public Optional<TxOutcome> proveOutcome(Transaction sent) {
    if (chains.isRunning(sent.chain()) || !chains.inheritsAccountsFrom(sent.chain())) {
      return proveOutcomeOnOriginalChain(sent);
    }
    // After a handover, or if it has skipped the last old blocks, a node has only the new chain.
    return deadline
        .tryRequest(() -> proveOutcomeOnOriginalChain(sent))
        .map(old -> old instanceof TxOutcome.KeyUsed ? old : proveLaterReceipt(sent).orElse(old))
        .or(() -> Optional.of(proveOutcomeOnSuccessorChain(sent)));
  }

  /** An idempotent order that has missed the split may have been paid on the running chain. */
  private Optional<TxOutcome> proveLaterReceipt(Transaction sent) {
    return idempotencyNonce(sent)
        .flatMap(
            nonce ->
                deadline.tryRequest(
                    () ->
                        new ReceiptSearch(chains, List.of(sent.sender()), nonce, 0)
                            .findOnChain(
                                chains.fetchProvenHead(chains.runningChain(sent.chain().kind())))));
  }

  private Optional<TxOutcome> proveOutcomeOnOriginalChain(Transaction sent) {
    Optional<Long> claimed =
        chains
            .reader(sent.chain())
            .fetchStatusIfIndexed(sent.id())
            .flatMap(TransactionStatusJson::height);
    ProvenChain chain = chains.fetchProvenHead(sent.chain(), sent.sender());
    if (claimed.isPresent()
        && !chain.isAfterSplit(claimed.get())
        && idempotencyNonce(sent).isEmpty()) {
      return Optional.of(proveInclusion(chain, claimed.get(), sent.id()));
    }
    Optional<TxOutcome> used = proveIdempotencyKeyOrSequenceUsed(chain, sent);
    if (used.isPresent()) {
      return used;
    }
    if (chain.splitHeader().isPresent()) {
      return Optional.of(
          new TxOutcome.Missed(
              deadline.tryRequest(
                  () -> claimed.map(height -> proveInclusion(chain, height, sent.id())))));
    }
    return sent.payload() instanceof TransferPublic transfer
            && transfer.isExpiredAt(chain.heightCappedAtSplit() + 1)
        ? Optional.of(new TxOutcome.Expired())
        : Optional.empty();
  }

  /** A number that the new chain has found unused was also unused at the split. */
  private TxOutcome proveOutcomeOnSuccessorChain(Transaction sent) {
    return proveIdempotencyKeyOrSequenceUsed(
            chains.fetchProvenHead(chains.runningChain(sent.chain().kind()), sent.sender()), sent)
        .orElse(new TxOutcome.Missed(Optional.empty()));
  }

  /** Returns empty if the idempotency key and the sequence number are both unused. */
  private Optional<TxOutcome> proveIdempotencyKeyOrSequenceUsed(
      ProvenChain chain, Transaction sent) {
    Optional<Receipt> receipt =
        idempotencyNonce(sent).flatMap(nonce -> chain.fetchProvenReceipt(sent.sender(), nonce));
    if (receipt.isPresent()) {
      return Optional.of(new TxOutcome.KeyUsed(chain, sent.sender(), receipt.get()));
    }
    if (chain.fetchProvenAccount().nextSequence() <= sent.sequence()) {
      return Optional.empty();
    }
    if (idempotencyNonce(sent).isPresent()) {
      return Optional.of(new TxOutcome.Replaced(Optional.empty()));
    }
    SequenceSearch.Place place =
        new SequenceSearch(chain.reader(), sent.sender(), sent.sequence())
            .find(chain.heightCappedAtSplit(), deadline);
    TxOutcome.Included user = proveInclusion(chain, place.height(), place.transaction());
    return Optional.of(
        isSamePayment(user.transaction(), sent) ? user : new TxOutcome.Replaced(Optional.of(user)));
  }

  /**
   * Proves that a block holds a transaction. The block may be after the split. The sender's
   * signature is verified too, so that not even old validator keys can invent a rival.
   */
  public static TxOutcome.Included proveInclusion(ProvenChain chain, long height, Hash id) {
    Block block = chain.fetchProvenBlock(height).block();
    return block.transactions().stream()
        .filter(one -> one.id().equals(id) && one.transaction().chain().equals(chain.id()))
        .findFirst()
        .filter(one -> one.verify(Ed25519.verifier()))
        .map(one -> new TxOutcome.Included(chain, block, one.transaction()))
        .orElseThrow(
            () ->
                chain
                    .reader()
                    .falseAnswerError(
                        "not-in-block",
                        lenientFormat(
                            "Block %s does not hold a validly signed transaction %s.",
                            height, id)));
  }

  static boolean isSamePayment(Transaction one, Transaction other) {
    return one.equals(other)
        || (one.payload() instanceof TransferPublic first
            && other.payload() instanceof TransferPublic second
            && !first.nonce().isEmpty()
            && first.nonce().equals(second.nonce())
            && Receipt.hashRecipientAmountAndMemo(first)
                .equals(Receipt.hashRecipientAmountAndMemo(second)));
  }

  /** Returns the nonce of an idempotent transfer. */
  static Optional<Bytes> idempotencyNonce(Transaction transaction) {
    return transaction.payload() instanceof TransferPublic transfer && transfer.idempotent()
        ? Optional.of(transfer.nonce())
        : Optional.empty();
  }
}

package org.alphadelta.node.chain.orders;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.TransactionRules;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** An idempotent order that is not known to be paid, as its newest signed transfer. */
record KeptOrder(SignedTransaction signed) {
  /** A node whose newest block is older than this may be catching up. */
  private static final Duration CURRENT_BLOCK_AGE = Duration.ofMinutes(1);

  /** Names an order under all of the validator's keys. */
  record Name(ChainKind kind, Bytes nonce) {}

  static Name nameOf(ChainKind kind, Payload transfer) {
    return new Name(kind, ((TransferPublic) transfer).nonce());
  }

  Name name() {
    return nameOf(chain().kind(), terms());
  }

  Hash id() {
    return signed.id();
  }

  ChainId chain() {
    return signed.transaction().chain();
  }

  PublicKey sender() {
    return signed.transaction().sender();
  }

  TransferPublic terms() {
    return (TransferPublic) signed.transaction().payload();
  }

  /** Returns the draft of this order's next attempt. */
  Draft draftFor(ChainId running) {
    return new Draft(
        Optional.of(running.genesis()), Optional.of(sender()), Optional.empty(), terms(), true);
  }

  /** Returns whether a receipt is from a block that counts after any upgrade of this chain. */
  static boolean counts(Receipt receipt, LedgerView view) {
    return !receipt.chain().equals(view.chain()) || !view.isAfterSplit(receipt.height());
  }

  /**
   * Returns why the next block cannot pay this order. Pending transfers do not count, because they
   * may never be paid.
   */
  Optional<Rejection> checkPayable(LedgerView view) {
    TransferPublic terms = terms();
    if (terms.isExpiredAt(view.height() + 1)) {
      return Optional.of(LedgerRejections.expired(terms.lastValidHeight()));
    }
    long fee = terms.fee(view.parameters(), view.state().findAccount(terms.recipient()).isEmpty());
    return TransactionRules.checkFeeAndBalance(view.state().account(sender()), terms, fee);
  }

  /** Returns whether a balance or a fee in this view is that of today, and may end an order. */
  static boolean isCurrent(LedgerView view, Instant now) {
    return view.block(view.height())
        .filter(
            newest ->
                newest.block().header().timeMillis() >= now.minus(CURRENT_BLOCK_AGE).toEpochMilli())
        .isPresent();
  }
}

package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransactionStatus;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.cli.Quantities;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * Checks a signed transaction against a node's chain, and sends it only if the chain can accept it.
 *
 * <p>Nothing is ever signed again after a refusal. A node could refuse a transfer, keep it, and so
 * collect one payment for each attempt.
 */
record Delivery(RemoteChain chain, Shell shell) {
  /**
   * Sends a transaction. One that is already in a block is only reported.
   *
   * @throws OperatorError with exit code 3 if its chain, sequence number or amount is wrong
   */
  TransactionReport send(SignedTransaction signed) {
    Transaction transaction = signed.transaction();
    if (!transaction.chain().equals(chain.id())) {
      return onOtherChain(signed);
    }
    // Read the account first. If this transaction has used its number, the lookup then finds it.
    AccountJson sender = chain.available(transaction.sender());
    Optional<TransactionStatusJson> known = live(signed);
    Optional<Long> height = known.flatMap(TransactionStatusJson::height);
    Optional<Fee> fee = chain.fee(signed, height);
    if (known.isPresent()) {
      shell.say("note: this transaction was sent before. It is paid only once.");
      return TransactionReport.of(signed, known, fee);
    }
    requireSequence(transaction, sender);
    if (transaction.payload() instanceof Payload.TransferPublic transfer) {
      requireCovered(transaction, sender, transfer, fee.orElseThrow());
    }
    chain.requireRunning(shell);
    return TransactionReport.of(signed, Optional.of(broadcast(signed)), fee);
  }

  /** Waits for the block of a transaction that {@link #send} has reported, if that is wanted. */
  TransactionReport follow(TransactionReport sent, InclusionOption inclusion)
      throws InterruptedException {
    if (!inclusion.isWanted() || sent.status().flatMap(TransactionStatusJson::height).isPresent()) {
      return sent;
    }
    shell.say(
        lenientFormat(
            "sent transaction %s with sequence %s; waiting for its block",
            sent.id(), sent.content().orElseThrow().transaction().sequence()));
    return sent.with(inclusion.await(sent.id(), () -> lookup().on(chain.id(), sent.id())))
        .withPaidFee(chain);
  }

  private TransactionLookup lookup() {
    return new TransactionLookup(chain.node());
  }

  /** Returns the status of a transaction that is pending or in a block. */
  private Optional<TransactionStatusJson> live(SignedTransaction signed) {
    return lookup()
        .on(signed.transaction().chain(), signed.id())
        .filter(status -> status.status() != TransactionStatus.DROPPED);
  }

  private TransactionStatusJson broadcast(SignedTransaction signed) {
    try {
      chain
          .node()
          .post("/network/transaction/broadcast", "application/octet-stream", signed.canonical());
      return TransactionStatusJson.pending(TransactionJson.of(signed), 0);
    } catch (OperatorError failure) {
      if (failure.exitCode() == ExitCode.NO) {
        // A block may have taken this very transaction since the checks.
        return live(signed).orElseThrow(() -> failure);
      }
      throw new OperatorError(
          failure.exitCode(),
          lenientFormat(
              "%s Transaction %s may have arrived anyway. Check it with 'adn tx show', or repeat it"
                  + " with the same sequence number, %s, which cannot pay twice.",
              failure.lines().getFirst(), signed.id(), signed.transaction().sequence()));
    }
  }

  private void requireSequence(Transaction transaction, AccountJson sender) {
    if (transaction.sequence() == sender.nextSequence()) {
      return;
    }
    String advice =
        transaction.sequence() < sender.nextSequence()
            ? "That number is taken, by another transaction or by this one before the node's records"
                + " begin. For a new payment, sign with --sequence "
            : "Send the earlier transactions first, or sign with --sequence ";
    throw OperatorError.no(
        lenientFormat(
            "Nothing was sent: the sequence number is %s, but the next one of %s on %s is %s. %s%s.",
            transaction.sequence(),
            chain.address(transaction.sender()),
            chain.id().kind(),
            sender.nextSequence(),
            advice,
            sender.nextSequence()));
  }

  private void requireCovered(
      Transaction transaction, AccountJson sender, Payload.TransferPublic transfer, Fee fee) {
    long most = Math.max(0, sender.balance()) - fee.credits();
    if (transfer.amount() > most) {
      throw OperatorError.no(
          lenientFormat(
              "Nothing was sent: %s has %s available on %s, too little for %s plus a fee of %s. %s",
              chain.address(transaction.sender()),
              Quantities.credits(sender.balance()),
              chain.id().kind(),
              Quantities.credits(transfer.amount()),
              Quantities.credits(fee.credits()),
              most > 0
                  ? "Send at most " + Quantities.credits(most) + "."
                  : "Check the key and the chain, or fund the account."));
    }
  }

  private TransactionReport onOtherChain(SignedTransaction signed) {
    Optional<TransactionStatusJson> status = live(signed);
    Optional<String> problem =
        whyNotHere(signed.transaction(), status.flatMap(TransactionStatusJson::height));
    if (problem.isPresent()) {
      throw OperatorError.no("Nothing was sent. " + problem.get());
    }
    shell.say("note: this transaction was included before the upgrade. It is paid only once.");
    return TransactionReport.of(signed, status, Optional.empty());
  }

  /**
   * Explains why a transaction has no effect on the node's present chain, and what to do. Returns
   * empty if it is for that chain, or was included before the upgrade that led there.
   *
   * @param height its block on its own chain, if the node knows one
   */
  Optional<String> whyNotHere(Transaction transaction, Optional<Long> height) {
    ChainId signedFor = transaction.chain();
    if (signedFor.equals(chain.id())
        || height.filter(at -> !lookup().isAfterSplit(signedFor, at)).isPresent()) {
      return Optional.empty();
    }
    if (!chain.succeeds(signedFor)) {
      return Optional.of(
          lenientFormat(
              "The transaction is signed for %s, but the node runs %s. Use a node of that chain, or"
                  + " sign it again for this one.",
              signedFor, chain.id()));
    }
    return Optional.of(
        lenientFormat(
            "The transaction is signed for %s, which has been upgraded to %s. %s Get the new genesis"
                + " with 'adn genesis fetch', and sign it again. Keep --sequence %s, so that it"
                + " cannot count twice.",
            signedFor,
            chain.id(),
            height.isPresent()
                ? "The old chain included it too late to count on the new one."
                : "This node knows no block that holds it.",
            transaction.sequence()));
  }
}

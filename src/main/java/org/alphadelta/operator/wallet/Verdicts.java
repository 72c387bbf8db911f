package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.DropJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Turns a {@link TxOutcome} into a report. */
public final class Verdicts {
  private Verdicts() {}

  /** Fails with exit code 3 if the transfer's idempotency key has paid on other terms. */
  public static TransactionReport toReport(Transaction sent, TxOutcome outcome) {
    return switch (outcome) {
      case TxOutcome.Included included -> toReport(included);
      case TxOutcome.KeyUsed used -> ofReceipt(sent, used);
      case TxOutcome.Replaced(Optional<TxOutcome.Included> rival) ->
          droppedReport(
              sent,
              DropReasons.SEQUENCE_USED.code(),
              rival
                  .map(Verdicts::describe)
                  .orElse("Another transaction has used its sequence number."));
      case TxOutcome.Expired expired ->
          droppedReport(
              sent,
              LedgerRejections.TRANSACTION_EXPIRED,
              "The chain has reached its last valid height without it.");
      case TxOutcome.Missed(Optional<TxOutcome.Included> late) ->
          late.map(Verdicts::toReport)
              .orElseGet(
                  () ->
                      droppedReport(
                          sent,
                          DropReasons.CHAIN_LEFT.code(),
                          "Its chain was upgraded before a block included it. Pay on the new chain."));
    };
  }

  /**
   * Like {@link #toReport(Transaction, TxOutcome)}, but a key that has paid on other terms is a
   * drop.
   */
  public static TransactionReport toReportAllowingKeyConflict(Transaction sent, TxOutcome outcome) {
    return outcome instanceof TxOutcome.KeyUsed used
            && !used.receipt().matches((TransferPublic) sent.payload())
        ? droppedReport(
            sent,
            LedgerRejections.NONCE_USED,
            "Transaction "
                + used.receipt().transaction()
                + " has used its idempotency key on other terms.")
        : toReport(sent, outcome);
  }

  public static TransactionReport toReport(TxOutcome.Included found) {
    Block block = found.block();
    ProvenChain chain = found.chain();
    return TransactionReport.of(
            found.transaction(), Fee.computePaidFee(chain, block, found.transaction()))
        .with(
            new TransactionReport.Status(
                chain.isAfterSplit(block.height())
                    ? TransactionStatus.AFTER_SPLIT
                    : TransactionStatus.INCLUDED,
                Optional.of(block.height()),
                Optional.of(block.hash()),
                Optional.empty(),
                true));
  }

  private static String describe(TxOutcome.Included rival) {
    Transaction other = rival.transaction();
    return lenientFormat(
        "Transaction %s in block %s has used its sequence number.%s",
        other.id(),
        rival.block().height(),
        other.payload() instanceof TransferPublic paid
            ? lenientFormat(
                " That one paid %s to %s; do not pay again if it was an earlier attempt.",
                Quantities.formatCredits(paid.amount()),
                new Address(other.chain().network(), paid.recipient()))
            : "");
  }

  private static TransactionReport droppedReport(Transaction sent, String reason, String detail) {
    boolean mayHaveSuccessor =
        OutcomeProver.idempotencyNonce(sent).isPresent()
            && !reason.equals(LedgerRejections.NONCE_USED);
    String note =
        "This transaction is not paid, and never will be."
            + (mayHaveSuccessor
                ? " Another attempt with its idempotency key still may, so repeat the payment only with that key."
                : "");
    DropJson drop = new DropJson(reason, detail, "every-node", note);
    return TransactionReport.of(sent, Optional.empty())
        .with(
            new TransactionReport.Status(
                TransactionStatus.DROPPED,
                Optional.empty(),
                Optional.empty(),
                Optional.of(drop),
                true));
  }

  private static TransactionReport ofReceipt(Transaction sent, TxOutcome.KeyUsed used) {
    Receipt receipt = used.receipt();
    TransferPublic terms = (TransferPublic) sent.payload();
    if (!receipt.matches(terms) || receipt.chain().kind() != sent.chain().kind()) {
      throw OperatorError.no(
          lenientFormat(
              "Nothing was paid: the idempotency key has already paid with another chain, recipient, amount or memo, as transaction %s in block %s of %s. Use a new key for a new payment.",
              receipt.transaction(), receipt.height(), receipt.chain()));
    }
    // The block adds only details, so it is not worth a failure.
    return new Deadline(0)
        .tryRequest(
            () ->
                Optional.of(used.chain())
                    .filter(chain -> chain.id().equals(receipt.chain()))
                    .map(
                        chain ->
                            toReport(
                                OutcomeProver.proveInclusion(
                                    chain, receipt.height(), receipt.transaction()))))
        .orElseGet(() -> ofReceiptWithoutBlock(terms, used));
  }

  private static TransactionReport ofReceiptWithoutBlock(
      TransferPublic terms, TxOutcome.KeyUsed used) {
    Receipt receipt = used.receipt();
    var known =
        new TransferPublic(
            terms.recipient(), terms.amount(), terms.memo(), terms.nonce(), 0, true, 0);
    var status =
        new TransactionReport.Status(
            TransactionStatus.INCLUDED,
            Optional.of(receipt.height()),
            Optional.empty(),
            Optional.empty(),
            true);
    return new TransactionReport(
        receipt.transaction(),
        Optional.of(new Transaction(receipt.chain(), used.sender(), receipt.sequence(), known)),
        Optional.of(status),
        Optional.empty());
  }
}

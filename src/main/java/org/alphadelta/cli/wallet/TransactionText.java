package org.alphadelta.cli.wallet;

import java.util.Optional;
import org.alphadelta.cli.InclusionOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.DropJson;
import org.alphadelta.node.api.json.ChainApi.PayloadJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.operator.wallet.Fee;
import org.alphadelta.operator.wallet.TransactionReport;
import org.alphadelta.operator.wallet.TransactionReport.Status;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Formats a {@link TransactionReport} as text and as JSON. */
record TransactionText(TransactionReport report) {
  private record ReportJson(
      Hash transaction,
      Optional<TransactionStatus> status,
      boolean proven,
      Optional<Long> height,
      Optional<Hash> block,
      Optional<DropJson> dropped,
      Optional<ChainIdJson> chain,
      Optional<Address> sender,
      Optional<Long> sequence,
      Optional<PayloadJson> payload,
      Optional<Long> fee,
      Optional<Long> newAccountFee,
      Optional<Boolean> feeIsExact,
      Optional<Bytes> unsigned,
      Optional<Hash> successor) {}

  /**
   * {@code isPinned} says whether the proofs began at a pin file, and not at the node's genesis.
   */
  Record toJson(boolean isPinned) {
    return new ReportJson(
        report.id(),
        report.status().map(Status::kind),
        isPinned && report.isProven(),
        report.status().flatMap(Status::height),
        report.status().flatMap(Status::block),
        report.status().flatMap(Status::dropped),
        report.content().map(one -> ChainIdJson.of(one.chain())),
        report.content().map(TransactionText::sender),
        report.content().map(Transaction::sequence),
        report.content().map(TransactionText::payload),
        report.fee().map(Fee::credits),
        report.fee().map(Fee::forNewAccount),
        report.fee().map(Fee::isExact),
        report.content().filter(one -> one.id().equals(report.id())).map(Transaction::canonical),
        report.status().flatMap(Status::successor));
  }

  Table toTable(boolean isPinned) {
    Table table =
        new Table()
            .row("transaction", report.id())
            .rowIfPresent("status", report.status().map(TransactionText::describeStatus))
            .rowIfPresent("successor", report.status().flatMap(Status::successor));
    report.content().ifPresent(transaction -> addTransactionRows(transaction, table));
    String proof =
        isPinned
            ? "verified from the pin file"
            : "verified from the node's genesis; add --pins FILE to verify that too";
    return table
        .rowIfPresent("fee", report.fee())
        .rowIfPresent(
            "proof",
            report
                .status()
                .map(known -> known.isProven() ? proof : "none; the status is the node's word"));
  }

  private static void addTransactionRows(Transaction transaction, Table table) {
    table
        .row("chain", transaction.chain())
        .row("from", sender(transaction))
        .row("sequence", transaction.sequence());
    if (payload(transaction) instanceof TransferJson transfer) {
      String origin = transfer.idempotent().isPresent() ? ", from an idempotency key" : "";
      table
          .row("to", transfer.recipient())
          .row("amount", Quantities.formatCredits(transfer.amount()))
          .rowIfPresent("memo", transfer.memo().map(TransactionText::formatMemo))
          .rowIfPresent("nonce", transfer.nonce().map(nonce -> nonce.hex() + origin))
          .rowIfPresent("valid", transfer.lastValidHeight().map(last -> "up to block " + last))
          .rowIfPresent("highest fee", transfer.maxFee().map(Quantities::formatCredits));
    } else {
      table.rowsFromFields(payload(transaction));
    }
  }

  private static Address sender(Transaction transaction) {
    return new Address(transaction.chain().network(), transaction.sender());
  }

  private static PayloadJson payload(Transaction transaction) {
    return PayloadJson.of(transaction.chain().network(), transaction.payload());
  }

  private static String describeStatus(Status status) {
    String block = status.height().map(height -> " in block " + height).orElse("");
    return switch (status.kind()) {
      case PENDING -> "pending, not in a block yet";
      case INCLUDED -> "included" + block;
      case PRUNED -> "included" + block + ", which this node has pruned";
      case AFTER_SPLIT -> "after the split" + block + ", so it does not count on the new chain";
      case DROPPED -> status.dropped().map(InclusionOption::describeDrop).orElse("dropped");
    };
  }

  static String formatMemo(Bytes memo) {
    return Bytes.utf8(memo.utf8()).equals(memo)
        ? Printable.quote(memo.utf8())
        : "hexadecimal " + memo.hex();
  }
}

package org.alphadelta.cli.wallet;

import java.util.Optional;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.PayloadJson;
import org.alphadelta.api.json.ChainApi.TransactionStatus;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.ChainApi.TransferJson;
import org.alphadelta.cli.InclusionOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.ledger.Transaction;

/**
 * What the commands of {@code adn tx} print about a transaction.
 *
 * @param content empty if the node no longer has it. If it comes from a receipt, it lacks the last
 *     valid height and the highest fee.
 * @param status empty if no node was asked, or the node has no record
 * @param fee empty if it is unknown, or the transaction is not a transfer
 */
record TransactionReport(
    Hash id, Optional<Transaction> content, Optional<Status> status, Optional<Fee> fee) {
  /** A status, which is the node's word unless {@code isProven}. */
  record Status(
      TransactionStatus kind,
      Optional<Long> height,
      Optional<Hash> block,
      Optional<DropJson> dropped,
      boolean isProven) {
    static Status claimed(TransactionStatusJson json) {
      return new Status(json.status(), json.height(), json.block(), json.dropped(), false);
    }
  }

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
      Optional<Bytes> unsigned) {}

  static TransactionReport of(Transaction transaction, Optional<Fee> fee) {
    return new TransactionReport(transaction.id(), Optional.of(transaction), Optional.empty(), fee);
  }

  TransactionReport with(Status newer) {
    return new TransactionReport(id, content, Optional.of(newer), fee);
  }

  TransactionReport pending() {
    return with(
        new Status(
            TransactionStatus.PENDING,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false));
  }

  boolean isProven() {
    return status.filter(Status::isProven).isPresent();
  }

  /** Returns 3 if the transaction is after the split or proven to be dropped, and otherwise 0. */
  int exitCode() {
    return status
            .filter(
                known ->
                    known.kind() == TransactionStatus.AFTER_SPLIT
                        || (known.kind() == TransactionStatus.DROPPED && known.isProven()))
            .isPresent()
        ? ExitCode.NO
        : ExitCode.DONE;
  }

  /**
   * {@code isPinned} says whether the proofs began at a pin file, and not at the node's genesis.
   */
  Record json(boolean isPinned) {
    return new ReportJson(
        id,
        status.map(Status::kind),
        isPinned && isProven(),
        status.flatMap(Status::height),
        status.flatMap(Status::block),
        status.flatMap(Status::dropped),
        content.map(one -> ChainIdJson.of(one.chain())),
        content.map(TransactionReport::sender),
        content.map(Transaction::sequence),
        content.map(TransactionReport::payload),
        fee.map(Fee::credits),
        fee.map(Fee::forNewAccount),
        fee.map(Fee::isExact),
        content.filter(one -> one.id().equals(id)).map(Transaction::canonical));
  }

  Table text(boolean isPinned) {
    Table table =
        new Table().row("transaction", id).optional("status", status.map(TransactionReport::words));
    content.ifPresent(transaction -> describe(transaction, table));
    String proof =
        isPinned
            ? "verified from the pin file"
            : "verified from the node's genesis; add --pins FILE to verify that too";
    return table
        .optional("fee", fee)
        .optional(
            "proof",
            status.map(known -> known.isProven() ? proof : "none; the status is the node's word"));
  }

  private static void describe(Transaction transaction, Table table) {
    table
        .row("chain", transaction.chain())
        .row("from", sender(transaction))
        .row("sequence", transaction.sequence());
    if (payload(transaction) instanceof TransferJson transfer) {
      String origin = transfer.idempotent().isPresent() ? ", from an idempotency key" : "";
      table
          .row("to", transfer.recipient())
          .row("amount", Quantities.credits(transfer.amount()))
          .optional("memo", transfer.memo().map(TransactionReport::readable))
          .optional("nonce", transfer.nonce().map(nonce -> nonce.hex() + origin))
          .optional("valid", transfer.lastValidHeight().map(last -> "up to block " + last))
          .optional("highest fee", transfer.maxFee().map(Quantities::credits));
    } else {
      table.fields(payload(transaction));
    }
  }

  private static Address sender(Transaction transaction) {
    return new Address(transaction.chain().network(), transaction.sender());
  }

  private static PayloadJson payload(Transaction transaction) {
    return PayloadJson.of(transaction.chain().network(), transaction.payload());
  }

  private static String words(Status status) {
    String block = status.height().map(height -> " in block " + height).orElse("");
    return switch (status.kind()) {
      case PENDING -> "pending, not in a block yet";
      case INCLUDED -> "included" + block;
      case PRUNED -> "included" + block + ", which this node has pruned";
      case AFTER_SPLIT -> "after the split" + block + ", so it does not count on the new chain";
      case DROPPED -> status.dropped().map(InclusionOption::explain).orElse("dropped");
    };
  }

  static String readable(Bytes memo) {
    return Bytes.utf8(memo.utf8()).equals(memo) ? memo.utf8() : "hexadecimal " + memo.hex();
  }
}

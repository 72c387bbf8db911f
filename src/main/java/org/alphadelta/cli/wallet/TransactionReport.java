package org.alphadelta.cli.wallet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.PayloadJson;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransactionStatus;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.ChainApi.TransferJson;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.Quantities;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.ledger.SignedTransaction;

/**
 * What the commands of {@code adn tx} print about a transaction.
 *
 * @param content empty if the node no longer has it
 * @param status empty if no node was asked, or the node has no record
 * @param fee empty if it is unknown, or the transaction is not a transfer
 */
record TransactionReport(
    Hash id,
    Optional<SignedTransaction> content,
    Optional<TransactionStatusJson> status,
    Optional<Fee> fee) {

  private record ReportJson(
      Hash transaction,
      Optional<TransactionStatus> status,
      Optional<Long> height,
      Optional<Hash> block,
      Optional<DropJson> dropped,
      Optional<ChainIdJson> chain,
      Optional<Address> sender,
      Optional<Long> sequence,
      Optional<PayloadJson> payload,
      Optional<Long> fee,
      Optional<Long> newAccountFee) {}

  static TransactionReport of(
      SignedTransaction signed, Optional<TransactionStatusJson> status, Optional<Fee> fee) {
    return new TransactionReport(signed.id(), Optional.of(signed), status, fee);
  }

  TransactionReport with(TransactionStatusJson newer) {
    return new TransactionReport(id, content, Optional.of(newer), fee);
  }

  /** Replaces an estimated fee by the paid one, if the transfer is in a block. */
  TransactionReport withPaidFee(RemoteChain chain) {
    Optional<Long> height = status.flatMap(TransactionStatusJson::height);
    return height.isEmpty() || content.isEmpty() || fee.filter(Fee::isExact).isPresent()
        ? this
        : new TransactionReport(
            id, content, status, chain.fee(content.get(), height).or(() -> fee));
  }

  Record json() {
    Optional<TransactionJson> json = content.map(TransactionJson::of);
    return new ReportJson(
        id,
        status.map(TransactionStatusJson::status),
        status.flatMap(TransactionStatusJson::height),
        status.flatMap(TransactionStatusJson::block),
        status.flatMap(TransactionStatusJson::dropped),
        json.map(TransactionJson::chain),
        json.map(TransactionJson::sender),
        json.map(TransactionJson::sequence),
        json.map(TransactionJson::payload),
        fee.map(Fee::credits),
        fee.map(Fee::forNewAccount));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("transaction  " + id));
    status.ifPresent(known -> lines.add("status       " + words(known)));
    if (content.isPresent()) {
      TransactionJson json = TransactionJson.of(content.get());
      lines.add("chain        " + content.get().transaction().chain());
      lines.add("from         " + json.sender());
      lines.add("sequence     " + json.sequence());
      if (json.payload() instanceof TransferJson transfer) {
        lines.add("to           " + transfer.recipient());
        lines.add("amount       " + Quantities.credits(transfer.amount()));
        transfer.memo().ifPresent(memo -> lines.add("memo         " + readable(memo)));
      } else {
        lines.addAll(AdnCommand.fieldLines(json.payload(), "%-12s %s"));
      }
    }
    fee.ifPresent(known -> lines.add("fee          " + known));
    return lines;
  }

  private static String words(TransactionStatusJson status) {
    String block = status.height().map(height -> " in block " + height).orElse("");
    return switch (status.status()) {
      case PENDING -> "pending, not in a block yet";
      case INCLUDED -> "included" + block;
      case PRUNED -> "included" + block + ", which this node has pruned";
      case AFTER_SPLIT -> "does not count: it is" + block + ", after the split";
      case DROPPED -> status.dropped().map(InclusionOption::explain).orElse("dropped");
    };
  }

  private static String readable(Bytes memo) {
    return Bytes.utf8(memo.utf8()).equals(memo) ? memo.utf8() : "hexadecimal " + memo.hex();
  }
}

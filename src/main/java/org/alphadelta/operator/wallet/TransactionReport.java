package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.node.api.json.ChainApi.DropJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * A transaction, with its status and its fee as far as they are known.
 *
 * @param content empty if the node no longer has it. If it comes from a receipt, it lacks the last
 *     valid height and the highest fee.
 * @param status empty if no node was asked, or the node has no record
 * @param fee empty if it is unknown, or the transaction is not a transfer
 */
public record TransactionReport(
    Hash id, Optional<Transaction> content, Optional<Status> status, Optional<Fee> fee) {
  /**
   * A status, which is the node's word unless {@code isProven}.
   *
   * @param successor the attempt that the node has signed in its place, which is never proven
   */
  public record Status(
      TransactionStatus kind,
      Optional<Long> height,
      Optional<Hash> block,
      Optional<DropJson> dropped,
      boolean isProven,
      Optional<Hash> successor) {
    Status(
        TransactionStatus kind,
        Optional<Long> height,
        Optional<Hash> block,
        Optional<DropJson> dropped,
        boolean isProven) {
      this(kind, height, block, dropped, isProven, Optional.empty());
    }

    static Status claimed(TransactionStatusJson json) {
      return new Status(
          json.status(), json.height(), json.block(), json.dropped(), false, json.successor());
    }
  }

  /** Returns a report without a status, as before any node was asked. */
  public static TransactionReport of(Transaction transaction, Optional<Fee> fee) {
    return new TransactionReport(transaction.id(), Optional.of(transaction), Optional.empty(), fee);
  }

  TransactionReport with(Status newer) {
    return new TransactionReport(id, content, Optional.of(newer), fee);
  }

  TransactionReport withPendingStatus() {
    return with(
        new Status(
            TransactionStatus.PENDING,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false));
  }

  public boolean isProven() {
    return status.filter(Status::isProven).isPresent();
  }

  /** Returns 3 if the transaction is after the split or proven to be dropped, and otherwise 0. */
  public int exitCode() {
    return status
            .filter(
                known ->
                    known.kind() == TransactionStatus.AFTER_SPLIT
                        || (known.kind() == TransactionStatus.DROPPED && known.isProven()))
            .isPresent()
        ? ExitCode.NO
        : ExitCode.DONE;
  }
}

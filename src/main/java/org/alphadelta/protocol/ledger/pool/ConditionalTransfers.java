package org.alphadelta.protocol.ledger.pool;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Indexes the pending transfers that are idempotent or have a last valid height, so that a block
 * finds those that it has made invalid without a search.
 */
final class ConditionalTransfers {
  private final Map<Bytes, SignedTransaction> byReceipt = new TreeMap<>();
  private final NavigableSet<SignedTransaction> byLastHeight =
      new TreeSet<>(
          Comparator.comparing(
              SignedTransaction::transaction,
              Comparator.comparingLong(Transaction::lastValidHeight)
                  .thenComparing(Transaction::sender)
                  .thenComparingLong(Transaction::sequence)));

  void add(SignedTransaction signed) {
    if (signed.transaction().payload() instanceof Payload.TransferPublic transfer
        && transfer.idempotent()) {
      byReceipt.put(Receipt.treeKey(signed.transaction().sender(), transfer.nonce()), signed);
    }
    if (signed.transaction().lastValidHeight() != 0) {
      byLastHeight.add(signed);
    }
  }

  void remove(SignedTransaction signed) {
    if (signed.transaction().payload() instanceof Payload.TransferPublic transfer
        && transfer.idempotent()) {
      byReceipt.remove(Receipt.treeKey(signed.transaction().sender(), transfer.nonce()));
    }
    if (signed.transaction().lastValidHeight() != 0) {
      byLastHeight.remove(signed);
    }
  }

  /** Returns a sender's pending idempotent transfer with this nonce. */
  Optional<SignedTransaction> findByNonce(PublicKey sender, Bytes nonce) {
    return Optional.ofNullable(byReceipt.get(Receipt.treeKey(sender, nonce)));
  }

  /** Returns the pending transfers that a block at this height cannot hold. */
  List<SignedTransaction> expiredAt(long height) {
    return byLastHeight.stream()
        .takeWhile(one -> one.transaction().lastValidHeight() < height)
        .toList();
  }
}

package org.alphadelta.protocol.ledger;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The transactions selected for a block, their execution result, and the rejected candidates by id.
 * Valid candidates that were left out because the block was full are not listed.
 */
public record Selection(
    List<SignedTransaction> transactions, Executed executed, SortedMap<Hash, Rejection> refused) {
  public Selection {
    transactions = List.copyOf(transactions);
    refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
  }
}

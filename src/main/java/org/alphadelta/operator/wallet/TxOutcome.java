package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** The proven and final outcome of a transaction. */
public sealed interface TxOutcome {
  /** A block that counts holds it, or another attempt with the same nonce. */
  record Included(ProvenChain chain, Block block, Transaction transaction) implements TxOutcome {}

  /** Its idempotency key has paid, perhaps on other terms. {@code chain} holds the receipt. */
  record KeyUsed(ProvenChain chain, PublicKey sender, Receipt receipt) implements TxOutcome {}

  /**
   * Another transaction has used its sequence number. A missing receipt proves that without naming
   * it.
   */
  record Replaced(Optional<Included> rival) implements TxOutcome {}

  /** Its chain has reached the last valid height without it. */
  record Expired() implements TxOutcome {}

  /** Its chain has reached the split without it. {@code late} is a later block that holds it. */
  record Missed(Optional<Included> late) implements TxOutcome {}
}

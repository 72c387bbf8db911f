package org.alphadelta.chaos.workload;

import java.util.List;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * A client that is about to send. Its account has no transfer under way.
 *
 * @param books the final accounts and fees of the chain
 * @param clients the accounts of all clients. The genesis funds most of them.
 * @param draws the only source of randomness with which a simulated run repeats itself
 */
public record Client(KeyPair keys, Books books, List<PublicKey> clients, Draws draws) {
  public Books.Holding account() {
    return books.account(keys.publicKey());
  }

  /** Signs a transfer with the account's next sequence number. */
  public SignedTransaction sign(TransferPublic transfer) {
    return sign(transfer, account().nextSequence());
  }

  public SignedTransaction sign(TransferPublic transfer, long sequence) {
    return SignedTransaction.sign(
        new Transaction(books.chainId(), keys.publicKey(), sequence, transfer), keys);
  }
}

package org.alphadelta.harness;

import java.util.Optional;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * A wallet that pays varying amounts to {@code payee} and to accounts that do not exist yet. The
 * genesis must fund {@link #account}.
 */
public record Payer(PublicKey payee) {
  /** Anybody can derive this key, so it must own funds only on local test networks. */
  private static final KeyPair KEYS = keys("payer");

  /** One in so many transfers creates an account. */
  private static final int NEW_ACCOUNT_EVERY = 4;

  private static final int LARGEST_AMOUNT = 97;

  /** Returns the value for {@code adn genesis create --account} that funds the transfers. */
  public static String account(NetworkId network) {
    return new Address(network, key()) + "=10000000";
  }

  public static PublicKey key() {
    return KEYS.publicKey();
  }

  /**
   * Signs a transfer and posts it to a public port. A transfer depends only on its chain and
   * sequence number, so it does no harm to send it twice.
   *
   * @return the transfer's id, or empty if the node refuses it or is down
   */
  public Optional<Hash> send(NodeHttpClient node, ChainId chain, long sequence) {
    PublicKey recipient =
        sequence % NEW_ACCOUNT_EVERY == 0
            ? keys(chain.genesis().hex() + sequence).publicKey()
            : payee;
    Payload payload = new Payload.TransferPublic(recipient, 1 + sequence % LARGEST_AMOUNT);
    SignedTransaction signed =
        SignedTransaction.sign(new Transaction(chain, key(), sequence, payload), KEYS);
    try {
      node.post("/network/transaction/broadcast", "application/octet-stream", signed.canonical());
      return Optional.of(signed.id());
    } catch (OperatorError refused) {
      return Optional.empty();
    }
  }

  private static KeyPair keys(String name) {
    return KeyPair.ofSeed(Sha256.plain(Bytes.utf8(name)).bytes());
  }
}

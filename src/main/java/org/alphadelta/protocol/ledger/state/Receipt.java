package org.alphadelta.protocol.ledger.state;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;

/**
 * The lasting record of an idempotent transfer. While it exists, the chain refuses every other
 * idempotent transfer with the same sender and nonce.
 *
 * <p>Receipts are entries of the accounts tree and are never deleted. They therefore go wherever
 * that tree goes: into snapshots, and into a new chain that inherits its accounts. Source:
 * docs/design.md#receipts.
 *
 * @param transaction the id of the transfer
 * @param chain the chain that executed it, which may be a predecessor of the chain that holds the
 *     receipt
 * @param height the height of its block on {@code chain}
 * @param terms a hash of its recipient, amount and memo; see {@link #matches}
 */
public record Receipt(
    @Field(1) Hash transaction,
    @Field(2) ChainId chain,
    @Field(3) long height,
    @Field(4) long sequence,
    @Field(5) Hash terms)
    implements Canonical {
  public static final Codec<Receipt> CODEC = Codec.of(Receipt.class);

  public Receipt {
    checkArgument(
        height >= 1 && sequence >= 0,
        "a receipt needs a height from 1 and a sequence number from 0, found %s, %s",
        height,
        sequence);
  }

  /**
   * Returns the nonce for an idempotency key. It depends on nothing but the text.
   *
   * @throws IllegalArgumentException if the key is blank, as an unset shell variable is
   */
  public static Bytes nonceOf(String idempotencyKey) {
    checkArgument(!idempotencyKey.isBlank(), "an idempotency key must not be empty");
    return Sha256.tagged("adn/idempotency-key", Bytes.utf8(idempotencyKey))
        .bytes()
        .slice(0, TransferPublic.NONCE_BYTES);
  }

  /** Returns the hash of a transfer's recipient, amount and memo, which all its attempts share. */
  public static Hash hashRecipientAmountAndMemo(TransferPublic transfer) {
    var terms =
        new TransferPublic(transfer.recipient(), transfer.amount(), transfer.memo()).withMaxFee(0);
    return Sha256.tagged("adn/transfer-terms", terms.canonical());
  }

  /** Returns a receipt's key in the accounts tree. No account has a key of that length. */
  public static Bytes treeKey(PublicKey sender, Bytes nonce) {
    checkArgument(nonce.length() == TransferPublic.NONCE_BYTES, "a nonce must have 16 bytes");
    return Bytes.join(List.of(sender.bytes(), nonce));
  }

  /** Returns whether a key of the accounts tree is that of a receipt, and not of an account. */
  public static boolean isTreeKey(Bytes key) {
    return key.length() == PublicKey.LENGTH + TransferPublic.NONCE_BYTES;
  }

  /** Returns whether the recorded transfer had the same recipient, amount and memo as this one. */
  public boolean matches(TransferPublic transfer) {
    return terms.equals(hashRecipientAmountAndMemo(transfer));
  }
}

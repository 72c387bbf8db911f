package org.alphadelta.ledger;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * An unsigned transaction. It is valid only on one chain, and only at the sender's next sequence
 * number there, which starts at 0.
 */
public record Transaction(ChainId chain, PublicKey sender, long sequence, Payload payload)
    implements Canonical {
  public static final Codec<Transaction> CODEC =
      Codec.of(
          "transaction",
          BlockLimits.MAX_TRANSACTION_BYTES,
          Field.of(1, "chain", ChainId.CODEC, Transaction::chain),
          Field.of(2, "sender", FieldType.PUBLIC_KEY, Transaction::sender),
          Field.of(3, "sequence", FieldType.UINT64, Transaction::sequence),
          Field.oneOf(Payload.FAMILY, Transaction::payload),
          Transaction::new);

  public Transaction {
    checkArgument(sequence >= 0, "a sequence number must not be negative, found %s", sequence);
  }

  /**
   * Returns the transaction id, a hash of the chain id and the content. The signature is not
   * included.
   */
  public Hash id() {
    return Sha256.tagged("adn/transaction", canonical());
  }

  public Bytes signingBytes() {
    return Purpose.TRANSACTION.signingBytes(chain, canonical());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

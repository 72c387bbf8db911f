package org.alphadelta.protocol.ledger.transaction;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.jspecify.annotations.Nullable;

/**
 * An unsigned transaction. It is valid only on one chain, and only at the sender's next sequence
 * number there, which starts at 0.
 *
 * <p>This is an immutable value and is thread-safe. It is not a record, because it keeps its bytes
 * and its id once they are known. Threads that race to compute them store equal values.
 */
public final class Transaction implements Canonical {
  private static final Codec<Transaction> FIELDS =
      Codec.of(Fields.class, "transaction", BlockLimits.MAX_TRANSACTION_BYTES)
          .as(
              read -> new Transaction(read.chain, read.sender, read.sequence, read.payload),
              one -> new Fields(one.chain, one.sender, one.sequence, one.payload));

  private record Fields(
      @Field(1) ChainId chain,
      @Field(2) PublicKey sender,
      @Field(3) long sequence,
      @Field(4) Payload payload) {}

  public static final Codec<Transaction> CODEC =
      FIELDS.withCachedEncoding(
          (decoded, bytes) -> decoded.canonical = bytes, Transaction::canonical);

  private final ChainId chain;
  private final PublicKey sender;
  private final long sequence;
  private final Payload payload;
  private @Nullable Bytes canonical;
  private @Nullable Hash id;

  public Transaction(ChainId chain, PublicKey sender, long sequence, Payload payload) {
    checkArgument(sequence >= 0, "a sequence number must not be negative, found %s", sequence);
    this.chain = chain;
    this.sender = sender;
    this.sequence = sequence;
    this.payload = payload;
  }

  public ChainId chain() {
    return chain;
  }

  public PublicKey sender() {
    return sender;
  }

  public long sequence() {
    return sequence;
  }

  public Payload payload() {
    return payload;
  }

  /** Returns the height of the last block that may hold this transaction, or 0 for no limit. */
  public long lastValidHeight() {
    return payload instanceof Payload.TransferPublic transfer ? transfer.lastValidHeight() : 0;
  }

  /**
   * Returns the transaction id, a hash of the chain id and the content. The signature is not
   * included.
   */
  public Hash id() {
    Hash known = id;
    if (known == null) {
      known = Sha256.tagged("adn/transaction", canonical());
      id = known;
    }
    return known;
  }

  public Bytes signingBytes() {
    return Purpose.TRANSACTION.signingBytes(chain, canonical());
  }

  @Override
  public Bytes canonical() {
    Bytes known = canonical;
    if (known == null) {
      known = FIELDS.encode(this);
      canonical = known;
    }
    return known;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Transaction that && canonical().equals(that.canonical());
  }

  @Override
  public int hashCode() {
    return id().hashCode();
  }

  @Override
  public String toString() {
    return lenientFormat(
        "Transaction[chain=%s, sender=%s, sequence=%s, payload=%s]",
        chain, sender, sequence, payload);
  }
}

package org.alphadelta.chaos.clients;

import org.alphadelta.chaos.workload.Client;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;

/**
 * Well-signed transfers that break one limit of the format. The node's own types cannot hold them.
 */
enum Malformed implements Labeled {
  ZERO_AMOUNT,
  LONG_MEMO,
  SHORT_NONCE,
  KEY_WITHOUT_NONCE;

  private static final Codec<Unsigned> UNSIGNED =
      Codec.of(Unsigned.class, "transaction", BlockLimits.MAX_TRANSACTION_BYTES);
  private static final Codec<Signed> SIGNED =
      Codec.of(Signed.class, "signed transaction", BlockLimits.MAX_TRANSACTION_BYTES);

  record Terms(
      @Field(1) PublicKey recipient,
      @Field(2) long amount,
      @Field(3) Bytes memo,
      @Field(4) Bytes nonce,
      @Field(6) boolean idempotent,
      @Field(7) long maxFee) {}

  record Unsigned(
      @Field(1) ChainId chain,
      @Field(2) PublicKey sender,
      @Field(3) long sequence,
      @Field(4) Terms terms) {}

  record Signed(@Field(1) Bytes transaction, @Field(2) Signature signature) {}

  Bytes signedBy(Client client) {
    ChainId chain = client.books().chainId();
    PublicKey sender = client.keys().publicKey();
    Terms terms =
        new Terms(
            sender,
            this == ZERO_AMOUNT ? 0 : 1,
            Bytes.of(new byte[this == LONG_MEMO ? TransferPublic.MAX_MEMO_BYTES + 1 : 0]),
            Bytes.of(new byte[this == SHORT_NONCE ? TransferPublic.NONCE_BYTES - 1 : 0]),
            this == KEY_WITHOUT_NONCE,
            Long.MAX_VALUE);
    Bytes bytes =
        UNSIGNED.encode(new Unsigned(chain, sender, client.account().nextSequence(), terms));
    return SIGNED.encode(
        new Signed(bytes, client.keys().sign(Purpose.TRANSACTION.signingBytes(chain, bytes))));
  }
}

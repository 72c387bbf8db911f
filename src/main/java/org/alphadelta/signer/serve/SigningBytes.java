package org.alphadelta.signer.serve;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.signer.SignerFrame;

/** The parts of the result of {@link Purpose#signingBytes}. */
record SigningBytes(String tag, ChainId chain, Bytes content) implements Canonical {
  static final Codec<SigningBytes> CODEC =
      Codec.of(
          "signing bytes",
          SignerFrame.MAX_BYTES,
          Field.of(1, "tag", FieldType.TEXT, SigningBytes::tag),
          Field.of(2, "chain", ChainId.CODEC, SigningBytes::chain),
          Field.of(3, "content", FieldType.BYTES, SigningBytes::content),
          SigningBytes::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

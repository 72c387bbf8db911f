package org.alphadelta.signer.policy;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.signer.SignerFrame;

/** The parts of the result of {@link Purpose#signingBytes}. */
@Encoded(maxBytes = SignerFrame.MAX_BYTES)
record SigningBytes(@Field(1) String tag, @Field(2) ChainId chain, @Field(3) Bytes content)
    implements Canonical {
  static final Codec<SigningBytes> CODEC = Codec.of(SigningBytes.class);
}

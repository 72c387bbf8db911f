package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** A vote with its validator's signature. Creating this record does not verify the signature. */
public record SignedVote(@Field(1) Vote vote, @Field(2) Signature signature) implements Canonical {
  public static final Codec<SignedVote> CODEC = Codec.of(SignedVote.class);

  /** Returns whether the vote's validator has signed it for this chain. */
  public boolean hasValidSignature(ChainId chain, SignatureVerifier verifier) {
    return verifier.verify(vote.validator(), vote.signingBytes(chain), signature);
  }
}

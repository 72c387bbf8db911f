package org.alphadelta.protocol.consensus.message;

import java.util.Optional;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * A proposal with its signature. A re-proposal also carries the polka certificate of its valid
 * round, which the signature does not cover.
 */
@Encoded(maxBytes = Certificates.MAX_BYTES)
public record SignedProposal(
    @Field(1) BlockProposal proposal,
    @Field(2) Signature signature,
    @Field(3) Optional<PolkaCertificate> polka)
    implements Canonical {
  public static final Codec<SignedProposal> CODEC = Codec.of(SignedProposal.class);

  /** Returns whether the proposer has signed this for the chain. The polka is not checked. */
  public boolean hasValidSignature(ChainId chain, SignatureVerifier verifier) {
    return verifier.verify(proposal.proposer(), proposal.signingBytes(chain), signature);
  }
}

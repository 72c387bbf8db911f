package org.alphadelta.consensus.message;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A proposal with its signature. A re-proposal also carries the polka certificate of its valid
 * round, which the signature does not cover.
 */
public record SignedProposal(
    BlockProposal proposal, Signature signature, Optional<PolkaCertificate> polka)
    implements Canonical {
  public static final Codec<SignedProposal> CODEC =
      Codec.of(
          "signed proposal",
          Certificates.MAX_BYTES,
          Field.of(1, "proposal", FieldType.message(BlockProposal.CODEC), SignedProposal::proposal),
          Field.of(2, "signature", FieldType.SIGNATURE, SignedProposal::signature),
          Field.optional(
              3, "polka", FieldType.message(PolkaCertificate.CODEC), SignedProposal::polka),
          SignedProposal::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

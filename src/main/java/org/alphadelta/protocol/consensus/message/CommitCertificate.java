package org.alphadelta.protocol.consensus.message;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * Proof that more than two thirds of a committee precommitted one block in one round. Signatures
 * are sorted by key. Different nodes may hold different signer sets for the same block.
 */
@Encoded(maxBytes = Certificates.MAX_BYTES)
public record CommitCertificate(
    @Field(1) long height,
    @Field(2) int round,
    @Field(3) Hash value,
    @Field(value = 4, max = Committee.MAX_MEMBERS) List<VoteSignature> signatures)
    implements Canonical {
  public static final Codec<CommitCertificate> CODEC = Codec.of(CommitCertificate.class);

  public CommitCertificate {
    if (height < 1 || round < 0) {
      throw new IllegalArgumentException(
          "a certificate must have height >= 1 and round >= 0, found " + height + "/" + round);
    }
    Ascending.require("a certificate names each signer once", signatures, VoteSignature::validator);
    signatures = List.copyOf(signatures);
  }

  /**
   * Creates a certificate from signatures in any order.
   *
   * @throws IllegalArgumentException if a signer occurs twice
   */
  public static CommitCertificate of(
      long height, int round, Hash value, Collection<VoteSignature> signatures) {
    return new CommitCertificate(
        height, round, value, Ascending.sorted(signatures, VoteSignature::validator));
  }

  public Vote precommitOf(PublicKey validator) {
    return new Vote(VoteType.PRECOMMIT, height, round, Optional.of(value), validator);
  }

  /** Returns the signed precommits, in the order of {@link #signatures}. */
  public Stream<SignedVote> votes() {
    return signatures.stream()
        .map(one -> new SignedVote(precommitOf(one.validator()), one.signature()));
  }
}

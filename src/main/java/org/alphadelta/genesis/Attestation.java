package org.alphadelta.genesis;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * A governor's statement that two genesis blocks, Alpha and Delta, are the true start of a network
 * and generation. New nodes rely on such statements to trust a genesis. The manifests give the size
 * and chunk hashes of each genesis file.
 */
@Encoded(maxBytes = Attestation.MAX_BYTES)
public record Attestation(
    @Field(1) GenesisPairId pair,
    @Field(2) Manifest alpha,
    @Field(3) Manifest delta,
    @Field(4) PublicKey governor)
    implements Canonical {
  /**
   * The size limit of an attestation in bytes, enough to list the chunk hashes of two genesis files
   * of maximum size.
   */
  public static final int MAX_BYTES = 60 * 1024;

  public static final Codec<Attestation> CODEC = Codec.of(Attestation.class);

  public static Attestation of(GenesisPair pair, PublicKey governor) {
    return new Attestation(
        pair.id(),
        Manifest.of(pair.alpha().canonical()),
        Manifest.of(pair.delta().canonical()),
        governor);
  }

  /**
   * Identifies the pair and both manifests. Attestations add up only if their subjects are equal.
   */
  public Hash subject() {
    return Sha256.tagged(
        "adn/attested",
        new CanonicalWriter().message(1, pair).message(2, alpha).message(3, delta).toBytes());
  }

  public Bytes signingBytes() {
    return Purpose.ATTESTATION.signingBytes(pair.chain(ChainKind.ALPHA), canonical());
  }
}

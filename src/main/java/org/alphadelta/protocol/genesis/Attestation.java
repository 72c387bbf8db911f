package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A governor's statement that two genesis blocks, Alpha and Delta, are the true start of a network
 * and generation. The two hashes fix every byte of the pair, because each genesis header holds the
 * hash of its parameter file.
 */
public record Attestation(@Field(1) GenesisPairId pair, @Field(2) PublicKey governor)
    implements Canonical {
  public static final Codec<Attestation> CODEC = Codec.of(Attestation.class);

  public Bytes signingBytes() {
    return Purpose.ATTESTATION.signingBytes(pair.chain(ChainKind.ALPHA), canonical());
  }
}

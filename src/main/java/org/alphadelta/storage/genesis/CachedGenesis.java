package org.alphadelta.storage.genesis;

import java.util.List;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;

/**
 * The content of {@code genesis.cache}: a genesis pair, and the attestations that made this node
 * accept it. There are none if the operator has imported it.
 */
@Encoded(maxBytes = CachedGenesis.MAX_BYTES)
public record CachedGenesis(
    @Field(1) GenesisPair pair,
    @Field(value = 2, max = Committee.MAX_MEMBERS) List<SignedAttestation> attestations)
    implements Canonical {
  static final int MAX_BYTES = GenesisPair.MAX_BYTES + Committee.MAX_MEMBERS * Codec.SMALL_BYTES;

  public static final Codec<CachedGenesis> CODEC = Codec.of(CachedGenesis.class);

  public CachedGenesis {
    attestations = List.copyOf(attestations);
  }
}

package org.alphadelta.consensus.message;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Evidence together with the id of its chain, which is needed to verify the signatures. Records
 * written by earlier versions have no chain id.
 */
public record Offence(@Field(1) Optional<ChainId> chain, @Field(2) Evidence evidence)
    implements Canonical {
  public static final Codec<Offence> CODEC =
      Codec.of(Offence.class, "offence", Evidence.MAX_BYTES + Codec.SMALL_BYTES);

  /**
   * Returns the codec for the format of earlier adn versions, which stored the evidence without a
   * chain id.
   */
  public static Codec<Offence> withoutChain() {
    return Evidence.CODEC.as(
        evidence -> new Offence(Optional.empty(), evidence), Offence::evidence);
  }

  @Override
  public Bytes canonical() {
    return chain.isPresent() ? CODEC.encode(this) : evidence.canonical();
  }
}

package org.alphadelta.consensus.message;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** Evidence together with the id of its chain, which is needed to verify the signatures. */
public record Offence(@Field(1) ChainId chain, @Field(2) Evidence evidence) implements Canonical {
  public static final Codec<Offence> CODEC =
      Codec.of(Offence.class, "offence", Evidence.MAX_BYTES + Codec.SMALL_BYTES);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Identifies a timer by height, round and kind, so that stale timers can be ignored (consensus rule
 * 11).
 */
public record Timeout(@Field(1) long height, @Field(2) int round, @Field(3) TimeoutKind kind)
    implements Canonical {
  public static final Codec<Timeout> CODEC = Codec.of(Timeout.class);

  public Timeout {
    if (height < 1 || round < 0) {
      throw new IllegalArgumentException(
          "a timeout must have height >= 1 and round >= 0, found " + height + "/" + round);
    }
  }
}

package org.alphadelta.consensus.round;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * Identifies a timer by height, round and kind, so that stale timers can be ignored (consensus rule
 * 11).
 */
public record Timeout(long height, int round, TimeoutKind kind) implements Canonical {
  public static final Codec<Timeout> CODEC =
      Codec.of(
          "timeout",
          Codec.SMALL_BYTES,
          Field.of(1, "height", FieldType.UINT64, Timeout::height),
          Field.of(2, "round", FieldType.UINT32, Timeout::round),
          Field.of(3, "kind", TimeoutKind.TYPE, Timeout::kind),
          Timeout::new);

  public Timeout {
    if (height < 1 || round < 0) {
      throw new IllegalArgumentException(
          "a timeout must have height >= 1 and round >= 0, found " + height + "/" + round);
    }
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

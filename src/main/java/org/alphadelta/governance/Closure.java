package org.alphadelta.governance;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The height at which an upgrade proposal was closed, meaning that it was approved, rejected,
 * withdrawn or lapsed.
 */
public record Closure(long height) implements Canonical {
  public static final Codec<Closure> CODEC =
      Codec.of(
          "closure",
          Codec.SMALL_BYTES,
          Field.of(1, "height", FieldType.UINT64, Closure::height),
          Closure::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

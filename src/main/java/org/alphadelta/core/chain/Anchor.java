package org.alphadelta.core.chain;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A reference from a block of the Delta chain to a final block of the Alpha chain. Delta's genesis
 * refers to Alpha's genesis, at height 0.
 */
public record Anchor(long height, Hash hash) implements Canonical {
  public static final Codec<Anchor> CODEC =
      Codec.of(
          "anchor",
          Codec.SMALL_BYTES,
          Field.of(1, "height", FieldType.UINT64, Anchor::height),
          Field.of(2, "hash", FieldType.HASH, Anchor::hash),
          Anchor::new);

  public Anchor {
    if (height < 0) {
      throw new IllegalArgumentException("a height must not be negative, found " + height);
    }
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

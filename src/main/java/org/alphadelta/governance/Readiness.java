package org.alphadelta.governance;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A Yes voter's on-chain report that it is ready for an upgrade. It holds the new Alpha and Delta
 * genesis hashes, as the voter computed them, and the height of the block that included the report.
 * A report cannot be retracted.
 */
public record Readiness(Hash alpha, Hash delta, long height) implements Canonical {
  public static final Codec<Readiness> CODEC =
      Codec.of(
          "readiness",
          Codec.SMALL_BYTES,
          Field.of(1, "alpha", FieldType.HASH, Readiness::alpha),
          Field.of(2, "delta", FieldType.HASH, Readiness::delta),
          Field.of(3, "height", FieldType.UINT64, Readiness::height),
          Readiness::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

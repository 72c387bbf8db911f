package org.alphadelta.protocol.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A Yes voter's on-chain report that it is ready for an upgrade. It holds the new Alpha and Delta
 * genesis hashes, as the voter computed them, and the height of the block that included the report.
 * A report cannot be retracted.
 */
public record Readiness(@Field(1) Hash alpha, @Field(2) Hash delta, @Field(3) long height)
    implements Canonical {
  public static final Codec<Readiness> CODEC = Codec.of(Readiness.class);
}

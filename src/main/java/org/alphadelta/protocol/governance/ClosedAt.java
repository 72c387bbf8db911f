package org.alphadelta.protocol.governance;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The height at which an upgrade proposal was closed, meaning that it was approved, rejected,
 * withdrawn or lapsed.
 */
@Encoded(name = "closure") // its name in the published schema
public record ClosedAt(@Field(1) long height) implements Canonical {
  public static final Codec<ClosedAt> CODEC = Codec.of(ClosedAt.class);
}

package org.alphadelta.governance;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * The height at which an upgrade proposal was closed, meaning that it was approved, rejected,
 * withdrawn or lapsed.
 */
public record Closure(@Field(1) long height) implements Canonical {
  public static final Codec<Closure> CODEC = Codec.of(Closure.class);
}

package org.alphadelta.core;

import java.util.Optional;

/** One of the two chains of a network. */
public enum ChainKind implements Numbered, Labeled {
  ALPHA,
  DELTA;

  /** As a field of a value. */
  public static final FieldType<ChainKind> TYPE = Numbered.type("chain kind", ChainKind.class);

  public static Optional<ChainKind> ofLabel(String label) {
    return Labeled.of(ChainKind.class, label);
  }

  @Override
  public String toString() {
    return label();
  }
}

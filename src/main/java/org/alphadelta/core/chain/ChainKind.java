package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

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

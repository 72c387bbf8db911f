package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The two chains of a network. Alpha has accounts and governance. Delta has accounts, and each of
 * its blocks refers to a final Alpha block.
 */
public enum ChainKind implements Numbered, Labeled {
  ALPHA,
  DELTA;

  public static final FieldType<ChainKind> TYPE = Numbered.type("chain kind", ChainKind.class);

  public static Optional<ChainKind> ofLabel(String label) {
    return Labeled.of(ChainKind.class, label);
  }

  @Override
  public String toString() {
    return label();
  }
}

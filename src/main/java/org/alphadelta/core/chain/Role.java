package org.alphadelta.core.chain;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * A committee member's role in governance. The votes of governors and of public validators are
 * counted separately. Both have the same weight in consensus.
 */
public enum Role implements Numbered, Labeled {
  GOVERNOR,
  PUBLIC;

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<Role> TYPE = Numbered.type("role", Role.class);

  @Override
  public String toString() {
    return label();
  }
}

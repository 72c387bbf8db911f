package org.alphadelta.core.chain;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** A committee member's electorate. Governors and public validators are counted separately. */
public enum Role implements Numbered, Labeled {
  GOVERNOR,
  PUBLIC;

  /** As a field of a value. */
  public static final FieldType<Role> TYPE = Numbered.type("role", Role.class);

  @Override
  public String toString() {
    return label();
  }
}

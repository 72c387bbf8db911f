package org.alphadelta.core;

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

package org.alphadelta.core.chain;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * A committee member's role in upgrade votes: governor or public validator. An upgrade needs Yes
 * votes from 67 % of the governors, so the two groups are counted separately. In consensus, both
 * roles have the same weight.
 */
public enum Role implements Numbered, Labeled {
  GOVERNOR,
  PUBLIC;

  public static final FieldType<Role> TYPE = Numbered.type("role", Role.class);

  @Override
  public String toString() {
    return label();
  }
}

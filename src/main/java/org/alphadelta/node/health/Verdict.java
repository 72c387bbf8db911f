package org.alphadelta.node.health;

import org.alphadelta.core.Labeled;

/** An answer that does not guess about what nobody has observed. */
public enum Verdict implements Labeled {
  YES,
  NO,
  UNKNOWN;

  @Override
  public String toString() {
    return label();
  }
}

package org.alphadelta.core.condition;

import org.alphadelta.core.Labeled;

/** How urgently a condition needs the operator. The most urgent comes first. */
public enum Severity implements Labeled {
  /** The node or its chain does not do its work. Act now. */
  CRITICAL,
  /** The node works, but harm follows unless the operator acts. */
  WARNING,
  /** Nothing is wrong, but the operator should know. */
  INFO;

  @Override
  public String toString() {
    return label();
  }
}

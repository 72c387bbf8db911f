package org.alphadelta.consensus.round;

import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * Kind of timer: the paper's three, and our own for repairing lost messages while a round lasts.
 */
public enum TimeoutKind implements Numbered {
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  REPAIR;

  /** As a field of a value. */
  public static final FieldType<TimeoutKind> TYPE =
      Numbered.type("timeout kind", TimeoutKind.class);
}

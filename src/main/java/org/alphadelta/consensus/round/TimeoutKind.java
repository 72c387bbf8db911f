package org.alphadelta.consensus.round;

import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The kinds of consensus timer: the paper's three, and REPAIR, which resends and requests lost
 * messages while a round is stalled.
 */
public enum TimeoutKind implements Numbered {
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  REPAIR;

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<TimeoutKind> TYPE =
      Numbered.type("timeout kind", TimeoutKind.class);
}

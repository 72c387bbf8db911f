package org.alphadelta.protocol.governance;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The status of a validator change. {@link ChangeRules} lists the legal transitions. */
public enum ChangeStatus implements Numbered, Labeled {
  OPEN,
  SCHEDULED,
  EFFECTIVE,
  REJECTED,
  WITHDRAWN,
  EXPIRED,
  LAPSED;

  public static final FieldType<ChangeStatus> TYPE =
      Numbered.type("change status", ChangeStatus.class);

  /** Returns whether the change has been approved, so that it has an effective height. */
  public boolean isApproved() {
    return this == SCHEDULED || this == EFFECTIVE;
  }

  /** Returns whether the change is open or scheduled. Every other status is final. */
  public boolean isPending() {
    return this == OPEN || this == SCHEDULED;
  }

  @Override
  public String toString() {
    return label();
  }
}

package org.alphadelta.governance;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** Status of a proposal on its chain. {@code LAPSED}: another one was approved first. */
public enum ProposalStatus implements Numbered, Labeled {
  OPEN,
  WITHDRAWN,
  REJECTED,
  LAPSED,
  APPROVED;

  /** As a field of a value. */
  public static final FieldType<ProposalStatus> TYPE =
      Numbered.type("proposal status", ProposalStatus.class);

  @Override
  public String toString() {
    return label();
  }
}

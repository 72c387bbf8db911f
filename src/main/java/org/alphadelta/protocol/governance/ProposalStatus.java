package org.alphadelta.protocol.governance;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The status of an upgrade proposal. {@code LAPSED} means that another proposal, or a validator
 * change, was approved first. {@link Governance} lists the legal transitions.
 */
public enum ProposalStatus implements Numbered, Labeled {
  OPEN,
  WITHDRAWN,
  REJECTED,
  LAPSED,
  APPROVED;

  public static final FieldType<ProposalStatus> TYPE =
      Numbered.type("proposal status", ProposalStatus.class);

  @Override
  public String toString() {
    return label();
  }
}

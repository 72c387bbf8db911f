package org.alphadelta.governance;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** A validator's vote on a proposal. Yes is final; the others may become Yes until voting ends. */
public enum Ballot implements Numbered, Labeled {
  YES,
  NO,
  ABSTAIN;

  /** As a field of a value. */
  public static final FieldType<Ballot> TYPE = Numbered.type("ballot", Ballot.class);

  public static Optional<Ballot> ofLabel(String label) {
    return Labeled.of(Ballot.class, label);
  }

  @Override
  public String toString() {
    return label();
  }
}

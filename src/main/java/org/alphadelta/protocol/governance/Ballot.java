package org.alphadelta.protocol.governance;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * A validator's vote on an upgrade proposal. Yes is final. No and Abstain can be changed until
 * voting ends, to each other at most {@link CastBallot#MAX_CHANGES} times.
 */
public enum Ballot implements Numbered, Labeled {
  YES,
  NO,
  ABSTAIN;

  public static final FieldType<Ballot> TYPE = Numbered.type("ballot", Ballot.class);

  public static Optional<Ballot> ofLabel(String label) {
    return Labeled.of(Ballot.class, label);
  }

  @Override
  public String toString() {
    return label();
  }
}

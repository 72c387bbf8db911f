package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The messages that a validator signs in one round, in signing order. */
public enum SigningStep implements Numbered, Labeled {
  /** Nothing has been signed in the round yet. */
  NONE(0),
  PROPOSAL(1),
  PREVOTE(2),
  PRECOMMIT(3);

  public static final FieldType<SigningStep> TYPE =
      Numbered.type("signing step", SigningStep.class);

  private final int number;

  SigningStep(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static SigningStep of(VoteType type) {
    return switch (type) {
      case PREVOTE -> PREVOTE;
      case PRECOMMIT -> PRECOMMIT;
    };
  }

  @Override
  public String toString() {
    return label();
  }
}

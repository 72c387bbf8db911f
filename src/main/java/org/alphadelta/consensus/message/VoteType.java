package org.alphadelta.consensus.message;

import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The two types of vote in a consensus round. */
public enum VoteType implements Numbered {
  PREVOTE(1, Purpose.PREVOTE),
  PRECOMMIT(2, Purpose.PRECOMMIT);

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<VoteType> TYPE = Numbered.type("vote type", VoteType.class);

  private final int number;
  private final Purpose purpose;

  VoteType(int number, Purpose purpose) {
    this.number = number;
    this.purpose = purpose;
  }

  @Override
  public int number() {
    return number;
  }

  public Purpose purpose() {
    return purpose;
  }
}

package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The two types of vote in a consensus round. */
public enum VoteType implements Numbered {
  PREVOTE(Purpose.PREVOTE),
  PRECOMMIT(Purpose.PRECOMMIT);

  public static final FieldType<VoteType> TYPE = Numbered.type("vote type", VoteType.class);

  private final Purpose purpose;

  VoteType(Purpose purpose) {

    this.purpose = purpose;
  }

  public Purpose purpose() {
    return purpose;
  }
}

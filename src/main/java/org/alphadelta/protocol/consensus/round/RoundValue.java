package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/** A block hash and the round in which a quorum voted for that block. */
public record RoundValue(@Field(1) int round, @Field(2) Hash value) implements Canonical {

  public RoundValue {
    if (round < 0) {
      throw new IllegalArgumentException("a round must not be negative, found " + round);
    }
  }
}

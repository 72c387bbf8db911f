package org.alphadelta.consensus.round;

import org.alphadelta.core.Hash;

/** A block hash and the round in which a quorum voted for that block. */
public record RoundValue(int round, Hash value) {
  public RoundValue {
    if (round < 0) {
      throw new IllegalArgumentException("a round must not be negative, found " + round);
    }
  }
}

package org.alphadelta.protocol.consensus.round;

import org.alphadelta.core.Hash;

/** A voting threshold that a new vote has crossed. Each threshold is reported once per round. */
public sealed interface Threshold {
  int round();

  record PolkaValue(int round, Hash value) implements Threshold {}

  record PolkaNil(int round) implements Threshold {}

  record PolkaAny(int round) implements Threshold {}

  record PrecommitValue(int round, Hash value) implements Threshold {}

  /** A quorum has precommitted, for any mix of values and nil. */
  record PrecommitAny(int round) implements Threshold {}

  /** More than a third of the validators have voted in a round above the current round. */
  record Skip(int round) implements Threshold {}
}

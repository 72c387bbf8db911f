package org.alphadelta.chaos.scenario;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Labeled;

/**
 * One of the chain pairs of a run, in the order of their upgrades and restarts. Only a scenario
 * with operations has more than one.
 */
public enum PairName implements Labeled {
  /** The pair that the network starts with. */
  SOURCE,
  /** The pair that the first upgrade creates. */
  TARGET,
  THIRD,
  FOURTH;

  /** Returns the pair that an upgrade of this one creates, or empty for the last. */
  public Optional<PairName> next() {
    return Stream.of(values()).filter(pair -> pair.compareTo(this) > 0).findFirst();
  }

  /** Returns the pair whose upgrade creates this one, or empty for the first. */
  public Optional<PairName> previous() {
    return Stream.of(values())
        .filter(pair -> pair.compareTo(this) < 0)
        .reduce((one, later) -> later);
  }
}

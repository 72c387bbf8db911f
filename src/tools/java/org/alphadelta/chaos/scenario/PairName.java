package org.alphadelta.chaos.scenario;

import org.alphadelta.core.Labeled;

/** One of the two chain pairs of a run. A run has at most one upgrade. */
public enum PairName implements Labeled {
  /** The pair that the network starts with. */
  SOURCE,
  /** The pair that the upgrade creates. */
  TARGET
}

package org.alphadelta.chaos.scenario;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;

/** One of the four chains of a run, as scenarios and histories name it. */
public enum ChainName implements Labeled {
  ALPHA,
  DELTA,
  NEW_ALPHA,
  NEW_DELTA;

  public static ChainName of(PairName pair, ChainKind kind) {
    return switch (pair) {
      case SOURCE -> kind == ChainKind.ALPHA ? ALPHA : DELTA;
      case TARGET -> kind == ChainKind.ALPHA ? NEW_ALPHA : NEW_DELTA;
    };
  }

  public PairName pair() {
    return this == ALPHA || this == DELTA ? PairName.SOURCE : PairName.TARGET;
  }

  public ChainKind kind() {
    return this == ALPHA || this == NEW_ALPHA ? ChainKind.ALPHA : ChainKind.DELTA;
  }
}

package org.alphadelta.chaos.scenario;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;

/** One of the chains of a run, as scenarios and histories name it. */
public enum ChainName implements Labeled {
  ALPHA(PairName.SOURCE, ChainKind.ALPHA),
  DELTA(PairName.SOURCE, ChainKind.DELTA),
  NEW_ALPHA(PairName.TARGET, ChainKind.ALPHA),
  NEW_DELTA(PairName.TARGET, ChainKind.DELTA),
  THIRD_ALPHA(PairName.THIRD, ChainKind.ALPHA),
  THIRD_DELTA(PairName.THIRD, ChainKind.DELTA),
  FOURTH_ALPHA(PairName.FOURTH, ChainKind.ALPHA),
  FOURTH_DELTA(PairName.FOURTH, ChainKind.DELTA);

  private final PairName pair;
  private final ChainKind kind;

  ChainName(PairName pair, ChainKind kind) {
    this.pair = pair;
    this.kind = kind;
  }

  public static ChainName of(PairName pair, ChainKind kind) {
    return switch (pair) {
      case SOURCE -> kind == ChainKind.ALPHA ? ALPHA : DELTA;
      case TARGET -> kind == ChainKind.ALPHA ? NEW_ALPHA : NEW_DELTA;
      case THIRD -> kind == ChainKind.ALPHA ? THIRD_ALPHA : THIRD_DELTA;
      case FOURTH -> kind == ChainKind.ALPHA ? FOURTH_ALPHA : FOURTH_DELTA;
    };
  }

  public PairName pair() {
    return pair;
  }

  public ChainKind kind() {
    return kind;
  }

  /** Returns the chain whose upgrade creates this one, or empty for the first chains. */
  public Optional<ChainName> previous() {
    return pair.previous().map(source -> of(source, kind));
  }

  /** Returns the name in words, such as "Alpha" or "new Delta". */
  public String words() {
    return label().replace('-', ' ').replace("alpha", "Alpha").replace("delta", "Delta");
  }
}

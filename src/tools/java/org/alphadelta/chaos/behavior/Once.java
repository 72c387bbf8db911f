package org.alphadelta.chaos.behavior;

import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.node.runtime.BoundedMap;

/** Remembers the recent rounds in which a behaviour has acted, so that it acts once in each. */
final class Once {
  private static final int REMEMBERED = 256;

  private record Round(ChainName chain, long height, int round) {}

  private final BoundedMap<Round, Boolean> rounds = new BoundedMap<>(REMEMBERED);

  /** Returns true at the first call for a round. */
  boolean tryMark(Chain chain, long height, int round) {
    boolean first = !isMarked(chain, height, round);
    rounds.put(new Round(chain.name(), height, round), true);
    return first;
  }

  boolean isMarked(Chain chain, long height, int round) {
    return rounds.get(new Round(chain.name(), height, round)).isPresent();
  }
}

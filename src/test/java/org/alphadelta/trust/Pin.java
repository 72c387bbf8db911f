package org.alphadelta.trust;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;

import java.util.Map;
import org.alphadelta.protocol.genesis.Pins;

/**
 * A true pin file.
 *
 * @param index the position of its generation in the story
 * @param epoch the first epoch whose committee can sign a block after the pin
 */
record Pin(Pins pins, int index, int epoch) {

  static Pin ofGovernors(NetworkStory truth, int index) {
    Pins full = Pins.of(truth.get(index).pair());
    return new Pin(new Pins(full.network(), full.generation(), full.governors()), index, 0);
  }

  static Pin ofGenesis(NetworkStory truth, int index) {
    return new Pin(Pins.of(truth.get(index).pair()), index, 0);
  }

  /** Pins a Delta block and its anchor. */
  static Pin ofBlocks(NetworkStory truth, int index, long deltaHeight) {
    PairVersion then = truth.get(index).atDelta(deltaHeight);
    return new Pin(
        Pins.of(then.pair())
            .withBlocks(Map.of(ALPHA, then.alpha().pin(), DELTA, then.delta().pin())),
        index,
        then.delta().epochEnds().size());
  }

  /** Pins blocks after the last change of a generation's committee. */
  static Pin recent(NetworkStory truth, int index, NamedRandom dice) {
    ChainVersion delta = truth.get(index).delta();
    long least = delta.epochEnds().isEmpty() ? 1 : delta.epochEnds().getLast().height();
    return ofBlocks(truth, index, dice.between(least, delta.height()));
  }

  static Pin any(NetworkStory truth, int index, NamedRandom dice) {
    return switch (dice.between(0, 3)) {
      case 0 -> ofGovernors(truth, index);
      case 1 -> ofGenesis(truth, index);
      case 2 -> ofBlocks(truth, index, dice.between(1, truth.get(index).delta().height()));
      default -> recent(truth, index, dice);
    };
  }

  @Override
  public String toString() {
    String what =
        pins.genesis().isEmpty()
            ? "the governors"
            : pins.blocks().isEmpty() ? "the genesis" : "blocks in epoch " + epoch;
    return "a pin of " + what + " of " + pins.network() + " g" + pins.generation();
  }
}

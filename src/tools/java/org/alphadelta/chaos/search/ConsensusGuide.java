package org.alphadelta.chaos.search;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Leads a search to rare states of consensus, with runs of a few heights in the engine simulator.
 *
 * <p>Some runs are new random scenarios. The others vary an earlier scenario that reached one of
 * the {@link ConsensusStates}, and the states that few runs have reached are chosen most often. A
 * rare bug usually needs several unlikely steps, and this lets the search keep the first ones.
 */
public final class ConsensusGuide implements Explorer.Guide {
  /**
   * The runs that are planned together. It is fixed, so that the number of cores does not matter.
   */
  private static final int BATCH = 16;

  /** One in this many runs is a new scenario rather than a variation. */
  private static final int FRESH_EVERY = 2;

  /** At first, one in this many runs tries a single behaviour on a healthy network. */
  private static final int SOLO_EVERY = 3;

  /** How often each behaviour is tried alone on each network. */
  private static final int SOLO_TURNS = 2;

  /** The smallest scenario that has reached a state, and how much attention the state has had. */
  private record Discovery(Scenario scenario, ConsensusStates.Place place, long visits) {
    Discovery merge(Discovery later) {
      Discovery kept = later.scenario.rules().size() <= scenario.rules().size() ? later : this;
      return new Discovery(kept.scenario, kept.place, visits + later.visits);
    }

    double weight() {
      return 1.0 / ((double) visits * visits);
    }
  }

  private final ScenarioGenerator generator;

  private final Dice dice;
  private final Variations variations;
  private final Map<String, Discovery> discoveries = new LinkedHashMap<>();
  private final Deque<Scenario> solos = new ArrayDeque<>();

  private long heights;

  public ConsensusGuide(ScenarioGenerator generator, long seed) {
    this.generator = generator;

    this.dice = new Dice(seed);
    this.variations = new Variations(generator, dice);
    for (int turn = 0; turn < SOLO_TURNS; turn++) {
      solos.addAll(generator.drawSingleBehaviourScenarios(dice));
    }
  }

  /** Returns the heights at which an honest validator has signed, in all runs together. */
  public long heights() {
    return heights;
  }

  @Override
  public String coverage() {
    return String.format(
        Locale.ROOT, "%,d heights and %,d states of consensus", heights, discoveries.size());
  }

  @Override
  public List<Explorer.Trial> plan() {
    return Stream.generate(this::nextScenario)
        .limit(BATCH)
        .map(
            scenario -> {
              ConsensusStates states = new ConsensusStates();
              return new Explorer.Trial(
                  scenario, states, () -> recordDiscoveries(scenario, states));
            })
        .toList();
  }

  private void recordDiscoveries(Scenario scenario, ConsensusStates states) {
    heights += states.countHeights();

    states
        .reachedStates()
        .forEach(
            (state, place) ->
                discoveries.merge(state, new Discovery(scenario, place, 1), Discovery::merge));
  }

  private Scenario nextScenario() {
    if (!solos.isEmpty() && dice.oneIn(SOLO_EVERY)) {
      return solos.remove();
    }
    if (discoveries.isEmpty() || dice.oneIn(FRESH_EVERY)) {
      return generator.drawShortScenario(dice);
    }
    Discovery parent = pickRarelyVisitedDiscovery();
    Scenario varied = variations.vary(parent.scenario(), parent.place());
    return varied.equals(parent.scenario()) ? varied.withSeed(dice.seed()) : varied;
  }

  private Discovery pickRarelyVisitedDiscovery() {
    double left =
        dice.fraction() * discoveries.values().stream().mapToDouble(Discovery::weight).sum();
    for (Map.Entry<String, Discovery> entry : discoveries.entrySet()) {
      Discovery found = entry.getValue();
      left -= found.weight();
      if (left <= 0) {
        entry.setValue(new Discovery(found.scenario(), found.place(), found.visits() + 1));
        return found;
      }
    }
    return discoveries.values().iterator().next(); // Only rounding leads here.
  }
}

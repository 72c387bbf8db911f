package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;

/**
 * Changes a scenario a little, in order to go on from a state that it has reached. Most changes
 * take effect only at that state, so the run stays the same until then.
 */
record Variations(ScenarioGenerator generator, Dice dice) {
  /** A scenario that has grown beyond this many rules loses one for each that it gains. */
  private static final int MANY_RULES = 8;

  Scenario vary(Scenario parent, ConsensusStates.Place place) {
    return switch (dice.between(0, 10)) {
      case 0, 1, 2 -> parent.withSeed(dice.seed());
      case 3 -> withoutRandomRule(parent);
      case 4 -> withFault(withoutOneRuleIfTooMany(parent), Window.EVERYWHERE).withSeed(dice.seed());
      case 5, 6 -> withFault(withoutOneRuleIfTooMany(parent), drawWindowFrom(place));
      case 7 -> withBehaviour(parent, Optional.empty());
      case 8 -> withCalmAfter(withBehaviour(parent, Optional.of(place)), place);
      case 9 -> withBehaviour(parent, Optional.of(place));
      default -> withCalmAfter(parent, place);
    };
  }

  private Scenario withoutOneRuleIfTooMany(Scenario scenario) {
    return scenario.rules().size() > MANY_RULES ? withoutRandomRule(scenario) : scenario;
  }

  private Scenario withoutRandomRule(Scenario scenario) {
    return scenario.withRules(
        dice.sample(Math.max(0, scenario.rules().size() - 1), scenario.rules()));
  }

  private Window drawWindowFrom(ConsensusStates.Place place) {
    int first = place.round() + dice.between(0, 1);
    return new Window(
        Optional.of(place.chain()).filter(chain -> chain != ChainName.ALPHA),
        new Span(place.height(), place.height()),
        new Span(first, first + dice.between(0, 2)));
  }

  private Scenario withFault(Scenario scenario, Window window) {
    FaultBurst.Kind kind = dice.among(FaultBurst.drawKinds(1, dice));
    return FaultBursts.withFault(scenario, kind, window, Optional.empty(), dice);
  }

  /** Makes one more validator Byzantine, or gives a Byzantine node another behaviour. */
  private Scenario withBehaviour(Scenario scenario, Optional<ConsensusStates.Place> from) {
    List<CatalogEntry> kinds = generator.usableBehaviours();
    if (kinds.isEmpty()) {
      return scenario;
    }
    CatalogEntry kind = dice.among(kinds);
    UnaryOperator<Rule> timed = rule -> from.map(place -> startingAt(rule, place)).orElse(rule);
    Scenario more = ScenarioGenerator.withByzantineIfTolerable(scenario, kind, dice, timed);
    if (!more.equals(scenario) || scenario.byzantine().isEmpty()) {
      return more;
    }
    String node = dice.among(scenario.byzantine());
    List<Rule> kept = new ArrayList<>(scenario.rules());
    kept.removeAll(
        dice.sample(
            from.isPresent() && scenario.rulesOf(node).size() == 1 ? 0 : 1,
            scenario.rulesOf(node)));
    return scenario.withRules(
        RuleDraft.mergeWithFreshIds(
            kept, List.of(timed.apply(ScenarioGenerator.behaviourRule(kind, node)))));
  }

  private static Rule startingAt(Rule rule, ConsensusStates.Place place) {
    Trigger at = Trigger.atHeight(place.height()).fromRound(place.round() + 1);
    return place.chain() == ChainName.ALPHA ? new RuleDraft(rule).at(at).build() : rule;
  }

  /** Begins the calm period right after the state, to test that the chain recovers from it. */
  private Scenario withCalmAfter(Scenario scenario, ConsensusStates.Place place) {
    Duration time = Duration.ofMillis(place.millis()).plus(dice.millis(10, 1_500));
    return FaultBursts.withCalmPeriod(
        scenario, new Scenario.Calm(scenario.end().height() + 1, time));
  }
}

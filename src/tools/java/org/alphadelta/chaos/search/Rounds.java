package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;

/**
 * Decides how each of the first rounds of a height ends. Random loss seldom keeps a height open for
 * three rounds without stalling it. These faults always leave a quorum of votes, so rounds go on.
 */
final class Rounds {
  private static final Duration TIME_PER_HEIGHT = Duration.ofSeconds(30);

  private Rounds() {}

  /** Loses the first three proposals of each height, so that most validators get a later turn. */
  static Scenario withFirstProposalsDropped(Scenario scenario) {
    return withFaults(scenario, List.of(dropRule(MessageKind.PROPOSAL).rounds(new Span(0, 2))));
  }

  /**
   * Lets one of four validators lock in round 0. In each of the next rounds, either another one
   * locks or all prevote nil. Nobody learns of the others' locks.
   */
  static Scenario withRivalLocks(Scenario scenario, Dice dice) {
    List<String> nodes = dice.shuffled(scenario.network().members());
    List<RuleDraft> rules = new ArrayList<>();
    rules.add(dropRule(MessageKind.POLKA, MessageKind.REPAIR));
    // Without the last validator's prevote, a polka needs each of the others.
    rules.add(
        dropRule(MessageKind.PROPOSAL).with("to", List.of(nodes.getLast())).rounds(singleRound(0)));
    rules.add(dropPrevotesFromRule(nodes.getFirst(), 0));
    int last = dice.between(1, 2);
    for (int round = 1; round <= last; round++) {
      rules.add(
          dice.oneIn(3)
              ? dropRule(MessageKind.PROPOSAL).rounds(singleRound(round))
              : dropPrevotesFromRule(dice.among(nodes.subList(1, nodes.size())), round));
    }
    // At height 1, validators need the answers of their peers before they sign anything.
    rules.forEach(rule -> rule.heights(new Span(2, scenario.end().height())));
    return withFaults(scenario, rules);
  }

  /**
   * Lets block sync overtake a validator with a slow disk, which then still gets votes of the
   * height that it has stored.
   */
  static Scenario withStraggler(Scenario scenario, Dice dice) {
    String node = dice.among(scenario.network().members());
    return withFaults(
        scenario,
        List.of(
            new RuleDraft(NetworkFault.DELAY)
                .ofKinds(MessageKind.PREVOTE, MessageKind.PRECOMMIT)
                .with("to", List.of(node))
                .with("by", dice.millis(500, 1_200)),
            new RuleDraft(HostFault.SLOW_FSYNC).onNode(node).with("by", dice.millis(100, 300))));
  }

  /** Keeps a validator's prevote from the others, so that only this validator can count it. */
  private static RuleDraft dropPrevotesFromRule(String node, int round) {
    return dropRule(MessageKind.PREVOTE).with("from", List.of(node)).rounds(singleRound(round));
  }

  private static Span singleRound(int round) {
    return new Span(round, round);
  }

  private static RuleDraft dropRule(MessageKind... kinds) {
    return new RuleDraft(NetworkFault.DROP).ofKinds(kinds);
  }

  private static Scenario withFaults(Scenario scenario, List<RuleDraft> faults) {
    List<Rule> rules =
        RuleDraft.mergeWithFreshIds(
            scenario.rules(), faults.stream().map(RuleDraft::build).toList());
    long last = scenario.end().height();
    return FaultBursts.withCalmPeriod(
        scenario.withRules(rules), new Scenario.Calm(last + 1, TIME_PER_HEIGHT.multipliedBy(last)));
  }
}

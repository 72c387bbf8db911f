package org.alphadelta.chaos.search;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;

/**
 * The ways to make a failing scenario smaller. Each method returns its candidates, the boldest
 * first.
 *
 * <p>No candidate makes an expectation harder to meet. Time limits and bounds stay, no fault lasts
 * longer, and a validator against which evidence is expected keeps its behaviours and its time.
 */
final class Reductions {
  /** Transfers per second that still drive Alpha in a scenario with operations. */
  private static final int LIGHT_RATE = 3;

  /** The smallest committee that tolerates a fault. Any fault would stall a smaller one. */
  private static final int FEWEST_VALIDATORS = 4;

  private Reductions() {}

  /** Removes the expectations that the failure is not about. */
  static List<Scenario> fewerExpectations(Failure failure) {
    Scenario.Expectations e = failure.scenario().expect();
    Stream<Scenario.Expectations> fewer =
        Stream.of(
            Scenario.Expectations.NONE,
            new Scenario.Expectations(
                List.of(), e.evidenceAgainst(), e.decidesWithinRounds(), e.allCaughtUp()),
            new Scenario.Expectations(
                e.sometimes(), List.of(), e.decidesWithinRounds(), e.allCaughtUp()),
            new Scenario.Expectations(
                e.sometimes(), e.evidenceAgainst(), OptionalInt.empty(), e.allCaughtUp()),
            new Scenario.Expectations(
                e.sometimes(), e.evidenceAgainst(), e.decidesWithinRounds(), Optional.empty()));
    return fewer
        .map(expect -> ScenarioDraft.of(failure.scenario(), d -> d.expect = expect))
        .toList();
  }

  /** Removes all rules that never fired. */
  static List<Scenario> withoutIdleRules(Failure failure) {
    Set<String> idle =
        failure.result().rules().stream()
            .filter(count -> count.fired() == 0)
            .map(Result.RuleCount::id)
            .collect(Collectors.toUnmodifiableSet());
    return List.of(without(failure.scenario(), rule -> idle.contains(rule.id())));
  }

  /** Removes all rules that were over long before the failure. */
  static List<Scenario> withoutPastRules(Failure failure) {
    Predicate<Rule> isOver = rule -> rule.window().heights().last() < failure.height() - 1;
    return List.of(without(failure.scenario(), isOver));
  }

  /** Removes each half of the rules, then each quarter, and so on down to each pair. */
  static List<Scenario> withoutRuleGroups(Failure failure) {
    List<Rule> rules = failure.scenario().rules();
    List<Scenario> candidates = new ArrayList<>();
    for (int size = rules.size() / 2; size > 1; size /= 2) {
      for (List<Rule> group : Lists.partition(rules, size)) {
        candidates.add(without(failure.scenario(), group::contains));
      }
    }
    return candidates;
  }

  static List<Scenario> withoutRules(Failure failure) {
    return List.of(without(failure.scenario(), any -> true));
  }

  static List<Scenario> withoutOneRule(Failure failure) {
    Scenario scenario = failure.scenario();
    return scenario.rules().stream().map(rule -> without(scenario, rule::equals)).toList();
  }

  private static Scenario without(Scenario scenario, Predicate<Rule> unwanted) {
    return scenario.withRules(
        scenario.rules().stream()
            .filter(r -> isNeededForExpectedEvidence(scenario, r) || !unwanted.test(r))
            .toList());
  }

  private static boolean isNeededForExpectedEvidence(Scenario scenario, Rule rule) {
    return rule.actor().filter(scenario.expect().evidenceAgainst()::contains).isPresent();
  }

  /** Removes one optional part of the network, the load, or an unused calm period. */
  static List<Scenario> candidatesWithoutOptionalPart(Failure failure) {
    Scenario scenario = failure.scenario();
    Scenario.Network n = scenario.network();
    List<Consumer<ScenarioDraft>> changes = new ArrayList<>();

    for (Scenario.Joiner joiner : scenario.joiners()) {
      changes.add(d -> d.joiners = d.joiners.stream().filter(j -> !j.equals(joiner)).toList());
    }
    n.clustered().forEach(node -> changes.add(d -> uncluster(d, node)));
    changes.add(d -> d.network = n.with(n.clustered(), Scenario.Signers.NONE));
    changes.add(d -> d.workload = Defaults.WORKLOAD);
    if (scenario.hasOperations()) {
      changes.add(d -> d.transfersPerSecond = Math.min(d.transfersPerSecond, LIGHT_RATE));
      Deployment p = scenario.deployment();
      changes.add(d -> d.deployment = p.with(p.startsAs(), p.relays(), List.of(), p.pruned()));
      changes.add(d -> d.deployment = p.with(p.startsAs(), p.relays(), p.tokens(), List.of()));
      changes.add(d -> d.deployment = p.with(p.startsAs(), false, p.tokens(), p.pruned()));
      changes.add(d -> d.deployment = p.withoutSentries());
      changes.add(d -> d.deployment = p.withMachines(Deployment.DEFAULT.machines()));
    } else {
      // Operations would need transfers and both chains.
      changes.add(d -> d.transfersPerSecond = 0);
      changes.add(d -> d.network = n.withDeltaGate(OptionalLong.empty()));
    }
    if (!failure.reachedCalm()) {
      changes.add(d -> d.calm = Optional.empty());
    }
    return changes.stream().map(change -> ScenarioDraft.of(scenario, change)).toList();
  }

  /**
   * Removes one validator, together with the rules that are only about it. The runner refuses the
   * result if an operation still names it.
   */
  static List<Scenario> withoutValidator(Failure failure) {
    Scenario scenario = failure.scenario();
    List<String> members = scenario.network().members();
    return members.reversed().stream()
        .filter(node -> members.size() > (scenario.hasOperations() ? 1 : FEWEST_VALIDATORS))
        .filter(node -> !scenario.expect().evidenceAgainst().contains(node))
        .map(node -> ScenarioDraft.of(scenario, d -> removeValidator(d, node)))
        .toList();
  }

  /** Puts a validator on one machine, which suffers the faults of all its machines. */
  private static void uncluster(ScenarioDraft d, String node) {
    List<String> machines = d.deployment.machinesOf(node, d.network);
    Predicate<Rule> isOwn = rule -> rule.node().filter(machines::contains).isPresent();
    Scenario.Signers signers = d.network.signers();
    d.network =
        d.network.with(
            withoutNode(d.network.clustered(), node),
            new Scenario.Signers(
                signers.nodes(), withoutNode(signers.redundant(), node), signers.distance()));
    d.rules =
        d.rules.stream()
            .filter(rule -> !isOwn.test(rule) || !HostFault.has(rule, Trait.CLUSTER))
            .map(rule -> isOwn.test(rule) ? new RuleDraft(rule).onNode(node).build() : rule)
            .toList();
  }

  private static void removeValidator(ScenarioDraft d, String node) {
    Scenario.Network n = d.network;
    var signers =
        new Scenario.Signers(
            withoutNode(n.signers().nodes(), node),
            withoutNode(n.signers().redundant(), node),
            n.signers().distance());

    d.network =
        n.withCommittee(withoutNode(n.governors(), node), withoutNode(n.validators(), node))
            .with(withoutNode(n.clustered(), node), signers);

    d.rules = d.rules.stream().flatMap(rule -> withoutNode(rule, node).stream()).toList();
  }

  private static Optional<Rule> withoutNode(Rule rule, String node) {
    if (rule.node().equals(Optional.of(node))
        || rule.at().flatMap(Trigger::by).equals(Optional.of(node))) {
      return Optional.empty();
    }
    RuleDraft draft = new RuleDraft(rule);
    for (Map.Entry<String, Arguments.Value> argument : rule.arguments().values().entrySet()) {
      if (argument.getValue() instanceof Arguments.Words(List<String> words)) {
        if (words.equals(List.of(node))) {
          return Optional.empty(); // An empty list would mean all nodes.
        }
        draft.with(argument.getKey(), withoutNode(words, node));
      } else if (argument.getValue() instanceof Arguments.Sides(List<List<String>> sides)) {
        List<List<String>> left =
            sides.stream()
                .map(side -> withoutNode(side, node))
                .filter(side -> !side.isEmpty())
                .toList();
        if (left.isEmpty()) {
          return Optional.empty();
        }
        draft.with(argument.getKey(), new Arguments.Sides(left));
      }
    }
    return Optional.of(draft.build());
  }

  static List<String> withoutNode(List<String> nodes, String node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }

  /** Ends the run at the height of the failure, or just after it. */
  static List<Scenario> endingAtFailure(Failure failure) {
    return endingAt(
        failure.scenario(), LongStream.of(0, 1, 2).map(more -> failure.height() + more));
  }

  /** Ends the run earlier than the failure, which another seed may bring forward. */
  static List<Scenario> endingEarlier(Failure failure) {
    long last = failure.scenario().end().height();
    return endingAt(failure.scenario(), LongStream.of(last / 4, last / 2));
  }

  private static List<Scenario> endingAt(Scenario scenario, LongStream heights) {
    return heights
        .filter(height -> height >= 1 && height < scenario.end().height())
        .filter(height -> scenario.expect().evidenceAgainst().isEmpty())
        .mapToObj(
            height ->
                ScenarioDraft.of(
                    without(scenario, rule -> startsAfter(rule, height)),
                    d -> d.end = d.end.withHeight(height)))
        .toList();
  }

  private static boolean startsAfter(Rule rule, long height) {
    return rule.window().heightChain().pair() == PairName.SOURCE
        && RuleSchedule.earliestStartHeight(rule) > height;
  }

  /** Removes the heights before the failure, by moving every rule towards height 1. */
  static List<Scenario> candidatesWithLoweredHeights(Failure failure) {
    Scenario scenario = failure.scenario();
    if (scenario.hasOperations()
        || !scenario.joiners().isEmpty()
        || !scenario.expect().evidenceAgainst().isEmpty()) {
      return List.of();
    }
    long most = failure.height() - 1;
    // A whole number of turns through the committee keeps the proposers.
    long turns = most - most % scenario.network().members().size();
    return LongStream.of(turns, most, most - 1, most / 2)
        .filter(by -> by > 0)
        .distinct()
        .mapToObj(by -> ScenarioDraft.of(scenario, d -> lowerHeights(d, by)))
        .toList();
  }

  private static void lowerHeights(ScenarioDraft d, long by) {
    d.rules = d.rules.stream().filter(rule -> rule.window().heights().last() > by).toList();
    d.moveHeights((chain, height) -> height == 0 ? 0 : Math.max(1, height - by));
  }

  /** Narrows the heights of one rule, or shortens one of its lists. */
  static List<Scenario> narrowedCandidates(Failure failure) {
    Scenario scenario = failure.scenario();
    List<Scenario> candidates = new ArrayList<>();
    for (Rule rule : scenario.rules()) {
      if (!isNeededForExpectedEvidence(scenario, rule)) {
        for (Rule narrow : narrowedCandidates(rule, failure.height())) {
          candidates.add(
              scenario.withRules(
                  scenario.rules().stream().map(r -> r.equals(rule) ? narrow : r).toList()));
        }
      }
    }
    return candidates;
  }

  private static List<Rule> narrowedCandidates(Rule rule, long failedAt) {
    List<Rule> narrower = new ArrayList<>();
    long first = Math.max(1, rule.window().heights().first());
    long last = Math.min(failedAt, rule.window().heights().last());
    if (rule.window().heightChain() == ChainName.ALPHA && first <= last) {
      long middle = (first + last) / 2;
      Stream.of(
              new Span(last, last),
              new Span(Math.min(middle + 1, last), last),
              new Span(first, middle),
              new Span(first, last))
          .distinct()
          .filter(heights -> heights.first() > 1 || heights.last() < failedAt)
          .forEach(heights -> narrower.add(new RuleDraft(rule).heights(heights).build()));
    }
    for (String name : List.of("kind", "from", "to")) {
      List<String> words = rule.arguments().list(name);
      if (words.size() > 1) {
        words.forEach(
            word -> narrower.add(new RuleDraft(rule).with(name, withoutNode(words, word)).build()));
      }
    }
    return narrower;
  }

  /** Gives the rules the ids that they have without a {@code name}. That changes their draws. */
  static List<Scenario> withDefaultRuleIds(Failure failure) {
    Scenario scenario = failure.scenario();
    boolean numbered = scenario.rules().stream().anyMatch(rule -> rule.id().contains("#"));
    return numbered
        ? List.of(scenario.withRules(RuleDraft.mergeWithFreshIds(List.of(), scenario.rules())))
        : List.of();
  }
}

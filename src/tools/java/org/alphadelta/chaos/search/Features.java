package org.alphadelta.chaos.search;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.workload.HotAccounts;
import org.alphadelta.core.chain.NetworkId;

/**
 * Tells which features have met which operations in a scenario. A pair reads "token + rotate".
 *
 * <p>A feature of a node meets only the operations that concern this node. A behaviour or fault
 * meets an operation if it was meant for it, and has fired during it. The features come from the
 * expected {@link Stage}, so nothing counts once the history has shown another outcome.
 */
public final class Features implements Consumer<Entry> {
  public static final String AND = " + ";

  /** From so many transfers a second on, most blocks hold several. */
  private static final int BUSY_RATE = 20;

  /** One node's part in an operation, with the features that the node has at that point. */
  public record Part(String node, String operation, Set<String> features) {}

  private final Scenario scenario;
  private final Set<String> fired = new HashSet<>();
  private final Set<String> met = new TreeSet<>();

  private Stage model;
  private boolean isAsExpected = true;

  public Features(Scenario scenario) {
    this.scenario = scenario;
    this.model = scenario.expectedStageAfter(0);
  }

  @Override
  public void accept(Entry entry) {
    if (entry.event() instanceof Event.OperationStarted) {
      fired.clear();
    } else if (entry.event() instanceof Event.RuleFired rule) {
      fired.add(rule.rule());
    } else if (entry.event() instanceof Event.OperationEnded end) {
      boolean isDone = end.outcome() == OperationOutcome.DONE;
      isAsExpected &=
          end.failure().isEmpty()
              && isDone == scenario.operations().get(end.number() - 1).willSucceed(model);
      if (isAsExpected) {
        recordFeatureOperationPairs(end.number(), rule -> fired.contains(rule.id()));
      }
    }
  }

  /** Returns the pairs that have met in the history so far. */
  public Set<String> coveredPairs() {
    return met;
  }

  /** Returns the pairs that meet if all operations complete and all rules fire. */
  public static Set<String> plannedPairs(Scenario scenario) {
    Features all = new Features(scenario);
    IntStream.rangeClosed(1, scenario.operations().size())
        .forEach(n -> all.recordFeatureOperationPairs(n, rule -> true));
    return all.met;
  }

  private void recordFeatureOperationPairs(int number, Predicate<Rule> acted) {
    OperationCall operation = scenario.operations().get(number - 1);
    for (Part part : listNodeRolesInOperation(model, operation)) {
      Stream<String> rules =
          scenario.rules().stream()
              .filter(rule -> acted.test(rule) && rule.during().orElse(Span.ALL).contains(number))
              .filter(
                  rule ->
                      !operation.node().isEmpty()
                          || rule.arguments().text("node").stream().allMatch(part.node()::equals))
              .flatMap(Features::featuresOf);
      Streams.concat(part.features().stream(), rules, featuresOfLoad())
          .forEach(feature -> met.add(feature + AND + part.operation()));
    }
    model = operation.expectedAfter(model);
  }

  /** A crash inside one step of an upgrade says nothing about the other steps. */
  private static Stream<String> featuresOf(Rule rule) {
    return Stream.concat(
        Stream.of(rule.does()),
        rule.at().flatMap(Trigger::step).stream()
            .filter(any -> HostFault.has(rule, HostFault.Trait.AT_SYNC))
            .map(step -> "crash-after-" + step.label()));
  }

  private Stream<String> featuresOfLoad() {
    return Stream.concat(
        Stream.of(scenario.workload()).filter(HotAccounts.NAME::equals),
        scenario.transfersPerSecond() >= BUSY_RATE ? Stream.of("busy") : Stream.empty());
  }

  /**
   * Returns the parts of an operation, which counts from 1. An activation is an "upgrade" or a
   * "handover" for its Yes voters, and "staying" for the other running validators. A restart is a
   * "lost-key" for the validators that it loses.
   */
  public static List<Part> listNodeRolesInOperation(Scenario scenario, int number) {
    return listNodeRolesInOperation(
        scenario.expectedStageAfter(number - 1), scenario.operations().get(number - 1));
  }

  private static List<Part> listNodeRolesInOperation(Stage before, OperationCall operation) {
    Stage after = operation.expectedAfter(before);
    List<Part> parts = new ArrayList<>();
    for (String node :
        operation.node().isEmpty()
            ? before.places().keySet().stream()
                .filter(one -> before.pairOf(one) == before.pair())
                .toList()
            : List.of(operation.node())) {
      String name = operation.name();
      if (!operation.willSucceed(before)) {
        name =
            operation.willBeRefusedOrStall(before)
                ? "refusal"
                : operation.change().isPresent() ? "lapse" : "rejection";
      } else if (operation.hasRequest(Request.Restart.class)) {
        name = operation.arguments().list("lost").contains(node) ? "lost-key" : name;
      } else if (after.pair() != before.pair() && operation.node().isEmpty()) {
        String moving = after.network() == NetworkId.MAINNET ? "handover" : "upgrade";
        name = after.pairOf(node) != after.pair() ? "staying" : moving;
      }
      parts.add(new Part(node, name, featuresOf(node, before, operation)));
    }
    return parts;
  }

  private static Set<String> featuresOf(String node, Stage model, OperationCall operation) {
    Map<String, Boolean> has = new HashMap<>();
    boolean member = model.committee().members().contains(node);
    boolean remote = model.committee().hasSigner(node);
    String cluster = remote ? "cluster-with-signer" : "cluster";
    has.put(model.isClustered(node) ? cluster : remote ? "signer" : "local", member);
    has.put(model.deployment().tokens().contains(node) ? "token" : "key-file", member);

    has.put("redundant-signers", model.hasRedundantSigners(node));
    has.put("public", model.committee().validators().contains(node));
    has.put("pruned", model.deployment().pruned().contains(node));
    has.put(model.network().label(), true);
    has.put("upgraded", model.pairOf(node) != model.foundingPair());
    has.put("restarted", model.foundingPair() != PairName.SOURCE);
    has.put("racing", operation.racesParameterVote());
    has.put("admin", operation.arguments().flag("admin"));
    has.put("at-activation", operation.arguments().flag("at-activation"));
    has.put("old-pins", operation.arguments().flag("old-pins"));
    has.put("remaining", model.remains(node));
    has.put("observer", model.isObserver(node));
    has.put("sentry", model.deployment().allSentries().contains(node));
    has.put("private", model.deployment().sentries().containsKey(node));
    has.put("stopped", model.stopped().contains(node));
    has.put("halted", !model.hasQuorum());
    has.put("no-margin", Tolerance.maxFaulty(model.committee().members().size()) == 0);
    has.put(
        "bare-quorum",
        model.countSpareValidators() == 0
            && model.signing().size() < model.committee().members().size());
    operation
        .upgrade()
        .filter(any -> model.committee().governors().size() > 2)
        .map(upgrade -> model.countSpareGovernors(model.supporters(upgrade)))
        .ifPresent(
            spare -> {
              has.put("votes-on-threshold", spare == 0);
              has.put("votes-one-short", spare == -1);
            });
    has.put("proposed", model.forecast().upgrade().isPresent());
    operation.request(Request.Join.class).ifPresent(join -> has.put(join.pins() + "-pins", true));
    has.put(
        "snapshot",
        operation.hasRequest(Request.Join.class)
            && model.forecast().hasSnapshot()
            && model.deployment().pruned().contains(node));
    has.put("trading", model.forecast().trades());
    has.put("lagging", model.forecast().lagging().contains(node));
    List<OperationCall> past = model.forecast().past();
    has.put(
        "new-parameters",
        past.stream().anyMatch(one -> one.hasRequest(Request.NewParameters.class)));
    has.put("changed", past.stream().anyMatch(one -> one.change().isPresent()));
    Stream.concat(past.stream(), Stream.of(operation))
        .flatMap(one -> one.upgrade().stream())
        .reduce((earlier, later) -> later)
        .ifPresent(upgrade -> has.put(upgrade.inherits() ? "inheriting" : "listing", true));
    has.put(
        "followed",
        past.stream()
            .anyMatch(one -> one.hasRequest(Request.Follow.class) && one.node().equals(node)));
    has.put("rotated", model.forecast().hasChanged(Change.Kind.ROTATE, node));
    return Maps.filterValues(has, present -> present).keySet();
  }
}

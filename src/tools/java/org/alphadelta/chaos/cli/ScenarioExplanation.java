package org.alphadelta.chaos.cli;

import static org.alphadelta.chaos.check.FindingPhrases.describeChain;
import static org.alphadelta.chaos.check.FindingPhrases.formatList;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;

/**
 * Says in plain English what the operations and rules of a scenario do, to whom and when. The
 * timing follows {@link RuleSchedule}.
 */
record ScenarioExplanation(Scenario scenario, Rule rule, CatalogEntry entry) {
  /** The parameters of a network fault that the line "who" puts into words. */
  private static final Set<String> LINK_PARAMETERS =
      Set.of("from", "to", "kind", "sides", "one-way");

  /** Returns a paragraph for each operation and rule. An empty line precedes each. */
  static List<String> of(Scenario scenario, Catalog names) {
    Table table = new Table();
    int number = 0;
    for (OperationCall operation : scenario.operations()) {
      table.row("").row("Operation " + ++number + ": " + operation.describe());
      table.row("  what", operation.type().description());
      table.rows(
          "  with",
          describeSettings(operation.type().entry(), operation.arguments(), Set.of("node")));
    }
    for (Rule rule : scenario.rules()) {
      new ScenarioExplanation(scenario, rule, names.entryOf(rule)).addTo(table);
    }
    if (!scenario.rules().isEmpty()) {
      table.row("").row(describeCalm(scenario));
    }
    return table.lines();
  }

  private static String describeCalm(Scenario scenario) {
    String begins = "The calm period stops the rules, and the network must recover. It begins ";
    if (scenario.hasOperations()) {
      return begins + "after the last operation.";
    }
    return scenario
        .calm()
        .map(
            calm ->
                begins
                    + "at Alpha height %s, or after %s at the latest."
                        .formatted(calm.height(), Durations.formatHocon(calm.atLatest())))
        .orElse(
            "There is no calm period. The run ends at Alpha height "
                + scenario.end().height()
                + ".");
  }

  /** Returns a line for each given parameter that is not among those {@code told} elsewhere. */
  private static List<String> describeSettings(
      CatalogEntry entry, Arguments given, Set<String> told) {
    return entry.parameters().stream()
        .filter(parameter -> !told.contains(parameter.name()))
        .flatMap(
            parameter ->
                Optional.ofNullable(given.values().get(parameter.name())).stream()
                    .map(
                        value ->
                            "%s = %s: %s"
                                .formatted(
                                    parameter.name(),
                                    ScenarioWriter.formatValue(value),
                                    parameter.description())))
        .toList();
  }

  private void addTo(Table table) {
    boolean affectsLinks = entry.category() == CatalogEntry.Category.NETWORK_FAULT;
    table.row("").row((rule.actor().isPresent() ? "Behaviour " : "Fault ") + rule.id());
    table.row("  what", entry.description());
    table.row("  who", affectsLinks ? describeLinks() : describeNode());
    table.row("  when", describeStart() + ", " + describeEnd() + "." + describeLimits());
    table.rows(
        "  with",
        describeSettings(entry, rule.arguments(), affectsLinks ? LINK_PARAMETERS : Set.of("node")));
  }

  private String describeNode() {
    if (rule.actor().isPresent()) {
      return rule.actor().get() + " does this to its peers, " + describeChains() + ".";
    }
    return "It strikes "
        + rule.node().filter(node -> !hasTrait(HostFault.Trait.ALL_NODES)).orElse("all nodes")
        + ".";
  }

  private boolean hasTrait(HostFault.Trait trait) {
    return HostFault.has(rule, trait);
  }

  private String describeChains() {
    return rule.window()
        .chain()
        .map(chain -> "only on " + describeChain(chain))
        .orElse("on all chains");
  }

  private String describeLinks() {
    Arguments given = rule.arguments();
    List<String> kinds = given.list("kind");
    String messages = kinds.isEmpty() ? "all messages" : "the " + formatList(kinds) + " messages";
    String ends =
        (given.list("from").isEmpty() ? "" : " from " + formatList(given.list("from")))
            + (given.list("to").isEmpty() ? "" : " to " + formatList(given.list("to")));
    if (rule.does().equals(NetworkFault.PARTITION.label())) {
      List<String> sides = new ArrayList<>();
      given
          .sides("sides")
          .forEach(
              side ->
                  sides.add(
                      side.size() == 1 ? side.getFirst() : "(" + String.join(", ", side) + ")"));
      if (sides.size() == 1) {
        sides.add("all other nodes");
      }
      ends +=
          given.flag("one-way")
              ? " that "
                  + sides.getFirst()
                  + " sends to "
                  + formatList(sides.subList(1, sides.size()))
              : " between " + formatList(sides);
    }
    return "It affects %s%s, %s."
        .formatted(messages, ends.isEmpty() ? " between all nodes" : ends, describeChains());
  }

  private String describeStart() {
    Trigger at = rule.at().orElse(Trigger.ANY);
    String node = at.by().or(rule::node).orElse("any node");
    long first = RuleSchedule.earliestStartHeight(rule);
    Optional<String> position =
        at.change()
            .map(this::describeChange)
            .or(() -> first > 0 ? Optional.of(describeHeight(first)) : Optional.empty());
    String during = rule.during().map(span -> " during " + describeOperations(span)).orElse("");
    String orLater = position.map(height -> " at " + height + " or later").orElse("");
    if (at.step().isPresent()) {
      return "From when %s reaches the step %s of the upgrade%s"
          .formatted(node, at.step().get().label(), during);
    }
    if (at.signs().isPresent() || at.round().isPresent()) {
      return "%s %s sends a %s%s%s%s"
          .formatted(
              at.repeats() && rule.duration().isPresent() ? "Each time that" : "From when",
              node,
              at.signs().map(step -> step.label()).orElse("proposal or vote"),
              at.round().isPresent() ? " in round " + at.round().getAsInt() + " or higher" : "",
              orLater,
              during);
    }
    return position
        .map(height -> "From " + height + during)
        .or(() -> rule.during().map(span -> "From the start of " + describeOperation(span.first())))
        .orElse("From the start");
  }

  private String describeHeight(long height) {
    return "height " + height + " of " + describeChain(rule.window().heightChain());
  }

  private String describeChange(Trigger.AtChange change) {
    String distance =
        change.offset() == 0
            ? ""
            : Quantities.formatCount(Math.abs(change.offset()), "block")
                + (change.offset() < 0 ? " before " : " after ");
    return distance
        + "the first height of the committee that change "
        + change.number()
        + " brings";
  }

  private String describeOperations(Span span) {
    long last = Math.min(span.last(), scenario.operations().size());
    return span.first() == last
        ? describeOperation(last)
        : "operations " + span.first() + " to " + last;
  }

  private String describeOperation(long number) {
    return "operation %s (%s)"
        .formatted(number, scenario.operations().get((int) number - 1).describe());
  }

  /** A rule ends with the first of its limits. */
  private String describeEnd() {
    List<String> limits = new ArrayList<>();
    rule.duration().ifPresent(time -> limits.add("for " + Durations.formatHocon(time)));
    long last = rule.window().heights().last();
    if (last != Long.MAX_VALUE) {
      limits.add(
          "through "
              + (RuleSchedule.earliestStartHeight(rule) > 0
                  ? "height " + last
                  : describeHeight(last)));
    }
    rule.during()
        .filter(span -> rule.duration().isEmpty() && span.last() < scenario.operations().size())
        .ifPresent(span -> limits.add("to the end of operation " + span.last()));
    if (limits.isEmpty()) {
      boolean hasCalm = scenario.hasOperations() || scenario.calm().isPresent();
      return hasCalm && !rule.outlastsCalm() ? "until the calm period" : "until the run ends";
    }
    return String.join(", but at most ", limits)
        + (rule.outlastsCalm() ? ", even in the calm period" : "");
  }

  private String describeLimits() {
    StringBuilder text = new StringBuilder();
    if (hasTrait(HostFault.Trait.AT_SYNC) || hasTrait(HostFault.Trait.AT_COMMAND)) {
      text.append(" It strikes once in that time.");
    }
    Span rounds = rule.window().rounds();
    if (!rounds.equals(Span.ALL)) {
      text.append(" Only in ")
          .append(rounds.first() == rounds.last() ? "round " : "rounds ")
          .append(rounds.last() == Long.MAX_VALUE ? rounds.first() + " and higher" : rounds)
          .append('.');
    }
    if (rule.chance() < 1) {
      text.append(
              entry.category() == CatalogEntry.Category.HOST_FAULT
                  ? " It starts"
                  : " It acts on each message")
          .append(" with a chance of ")
          .append(BigDecimal.valueOf(rule.chance()).movePointRight(2).toPlainString())
          .append(" %.");
    }
    return text.toString();
  }
}

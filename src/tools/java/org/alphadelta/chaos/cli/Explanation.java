package org.alphadelta.chaos.cli;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Labeled;

/** Says in sentences what a scenario will do, including the defaults that its file leaves out. */
final class Explanation {
  private final Scenario scenario;
  private final List<String> lines = new ArrayList<>();

  private Explanation(Scenario scenario) {
    this.scenario = scenario;
  }

  static List<String> of(Scenario scenario, Catalog catalog) {
    Explanation explanation = new Explanation(scenario);
    if (!scenario.about().isEmpty()) {
      explanation.lines.add(scenario.about());
    }
    explanation.network(scenario.network());

    explanation.life(scenario.deployment());

    scenario.joiners().forEach(explanation::joiner);
    explanation.attackers();
    scenario
        .rules()
        .forEach(rule -> explanation.rule(rule, catalog.find(rule.does()).orElseThrow()));
    explanation.ending(scenario.end());
    explanation.expectations(scenario.expect());
    return explanation.lines;
  }

  /** Adds a sentence that consists of these parts. */
  private void add(Object... parts) {
    StringBuilder sentence = new StringBuilder();
    for (Object part : parts) {
      sentence.append(
          switch (part) {
            case List<?> list -> String.join(", ", list.stream().map(String::valueOf).toList());
            case Duration time -> ScenarioWriter.text(time);
            case Labeled constant -> constant.label();
            default -> part.toString();
          });
    }
    lines.add(sentence.append('.').toString());
  }

  private void addIfAny(String opening, List<String> names) {
    if (!names.isEmpty()) {
      add(opening, names);
    }
  }

  private void network(Scenario.Network network) {
    add("The governors are ", network.governors());
    addIfAny("The other validators are ", network.validators());
    addIfAny("These validators run on several machines: ", network.clustered());
    String distance = ScenarioWriter.text(network.signers().distance());
    addIfAny(
        "These validators have a remote signer " + distance + " away: ", network.signers().nodes());
    add("The block interval is ", network.blockInterval(), ", and the seed is ", scenario.seed());
    network
        .deltaGate()
        .ifPresentOrElse(
            gate -> add("Delta starts at Alpha height ", gate), () -> add("Delta never starts"));
    add("Clients send ", scenario.transfersPerSecond(), " transfers per second");
  }

  private void life(Deployment deployment) {
    if (scenario.isLife()) {
      String relays = deployment.relays() ? ", with relays" : ", without relays";
      add("The network starts as ", deployment.startsAs(), relays);
    }
    addIfAny("These validators keep their keys in a token: ", deployment.tokens());
    addIfAny("These nodes prune their blocks: ", deployment.pruned());
    deployment
        .sentries()
        .forEach((validator, own) -> addIfAny(validator + " stands behind these sentries: ", own));
    int number = 0;
    for (Operation operation : scenario.life()) {
      String description = operation.kind().entry().description();
      lines.add("  " + ++number + ". " + operation.describe() + ": " + description);
    }
  }

  private void joiner(Scenario.Joiner joiner) {
    add(joiner.name(), " joins when ", joiner.chain(), " reaches height ", joiner.height());
  }

  private void attackers() {
    List<String> members = scenario.validators();
    int founders = scenario.network().members().size();
    List<String> inside = scenario.byzantine().stream().filter(members::contains).toList();
    int most = (founders - 1) / 3;
    if (!inside.isEmpty()) {
      add("Byzantine validators: ", inside, ". A committee of ", founders, " tolerates ", most);
    }
    scenario.byzantine().stream()
        .filter(node -> !members.contains(node))
        .forEach(node -> add(node, " is not a validator, and attacks from outside the committee"));
  }

  private void rule(Rule rule, CatalogEntry entry) {
    lines.add("  " + rule.id() + ": " + entry.description());
    List<String> parts = new ArrayList<>();
    rule.at().ifPresent(at -> parts.add(trigger(rule, at)));
    rule.duration().ifPresent(time -> parts.add("for " + ScenarioWriter.text(time)));
    Window window = rule.window();
    window.chain().ifPresent(chain -> parts.add("on " + chain.label()));
    if (!window.heights().equals(Span.ALL)) {
      parts.add("at heights " + window.heights());
    }
    if (!window.rounds().equals(Span.ALL)) {
      parts.add("in rounds " + window.rounds());
    }
    rule.during().ifPresent(span -> parts.add("during operation " + span));
    if (parts.isEmpty()) {
      parts.add("from the start");
    }
    if (rule.chance() < 1) {
      parts.add("with a chance of " + rule.chance());
    }
    Maps.filterKeys(rule.arguments().values(), name -> !name.equals(Rule.DURING))
        .forEach((name, value) -> parts.add("with " + name + " = " + ScenarioWriter.text(value)));
    add("    It acts ", parts);
  }

  private static String trigger(Rule rule, Trigger at) {
    String node = at.by().or(rule::node).orElse("any node");
    StringBuilder text = new StringBuilder();
    at.step().ifPresent(step -> text.append(" when " + node + " reaches the step " + step.label()));
    if (at.signs().isPresent() || at.round().isPresent()) {
      text.append(at.repeats() ? " whenever " : " when ")
          .append(node + " signs a " + at.signs().map(step -> step.label()).orElse("message"));
    }
    at.height().ifPresent(height -> text.append(" from height " + height));
    at.change().ifPresent(near -> text.append(" from the height of change " + near.number()));
    long offset = at.change().map(Trigger.AtChange::offset).orElse(0L);
    if (offset != 0) {
      text.append((offset < 0 ? " minus " : " plus ") + Math.abs(offset));
    }
    at.round().ifPresent(round -> text.append(" in round " + round + " or later"));
    return text.toString().strip();
  }

  private void ending(Scenario.End end) {
    if (scenario.isLife()) {
      add(
          "Attacks and faults stop after the last operation. The run ends when all nodes work, or after ",
          end.atMost());
      return;
    }
    if (scenario.calm().isPresent()) {
      Scenario.Calm calm = scenario.calm().get();
      boolean late = calm.height() > end.height();
      String when = late ? "with the run" : "at height " + calm.height();
      add("Attacks and faults stop ", when, ", or after ", calm.atLatest());
    }

    add("The run ends at height ", end.height(), ", or after ", end.atMost());
  }

  private void expectations(Scenario.Expectations expect) {
    addIfAny("The run must reach ", expect.sometimes());
    addIfAny("Honest nodes must record evidence against ", expect.evidenceAgainst());
    expect
        .decidesWithinRounds()
        .ifPresent(most -> add("In the calm period, a height may take ", most, " rounds"));
    expect
        .allCaughtUp()
        .ifPresent(time -> add("In the calm period, all honest nodes must catch up within ", time));
  }
}

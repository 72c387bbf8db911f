package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;

/** Draws the committee changes of a generated scenario, and what happens around them. */
final class Changes {
  private static final int MAX_CHANGES = 4;

  /** The heights that a run goes on after its last change is due. */
  private static final int HEIGHTS_AFTER = 4;

  private Changes() {}

  /** Adds Delta, and changes that are all possible. A few compete, and a few are voted down. */
  static Scenario addTo(Scenario quiet, Dice dice) {
    Scenario.Network founders = quiet.network().withDeltaGate(OptionalLong.of(dice.between(1, 3)));
    List<Change> changes = new ArrayList<>();
    for (int count = dice.between(2, MAX_CHANGES); changes.size() < count; ) {
      long height =
          changes.isEmpty()
              ? Defaults.changeHeight(founders, changes)
              : changes.getLast().height() + dice.between(1, 20);
      Scenario.Network before = founders.after(changes);
      Change.Kind kind = dice.among(List.of(Change.Kind.values()));
      Change change = draw(kind, before, newName(founders, changes), height, dice);
      if (!change.applyTo(before).governors().isEmpty()) {
        changes.add(change);
        if (change.no().isEmpty() && dice.oneIn(4)) {
          changes.add(change(Change.Kind.ADD, newName(founders, changes), Role.GOVERNOR, height));
        }
      }
    }
    return ScenarioDraft.of(
        quiet,
        d -> {
          d.network = founders;
          d.changes = changes;
          d.end = d.end.at(Defaults.lastChangeEnds(changes) + HEIGHTS_AFTER);
        });
  }

  private static String newName(Scenario.Network founders, List<Change> changes) {
    return Defaults.names(founders.withNewcomers(changes).members().size(), 1).getFirst();
  }

  private static Change draw(
      Change.Kind kind, Scenario.Network before, String newcomer, long height, Dice dice) {
    String node = kind == Change.Kind.ADD ? newcomer : dice.among(before.members());
    boolean demotes =
        kind == Change.Kind.ROLE
            ? before.governors().contains(node)
            : kind == Change.Kind.ADD && dice.oneIn(3);
    int against =
        kind.isRequest() || !dice.oneIn(4) ? 0 : dice.between(0, before.governors().size() / 2);
    return new Change(
        kind,
        node,
        Optional.of(newcomer).filter(any -> kind == Change.Kind.REPLACE),
        demotes ? Role.PUBLIC : Role.GOVERNOR,
        height,
        List.of(),
        dice.some(against, before.governors()));
  }

  private static Change change(Change.Kind kind, String node, Role role, long height) {
    return new Change(kind, node, Optional.empty(), role, height, List.of(), List.of());
  }

  /** Adds an upgrade for the last committee. Sometimes a change of a role competes with it. */
  static Scenario withUpgrade(Scenario scenario, Dice dice) {
    Scenario.Network last = scenario.network().after(scenario.changes());
    List<String> no =
        dice.some(last.governors().size() > 3 ? dice.between(0, 1) : 0, last.members());
    List<String> yes = last.members().stream().filter(node -> !no.contains(node)).toList();
    long activation = Defaults.activation(scenario.network(), scenario.changes());
    List<Change> changes = new ArrayList<>(scenario.changes());
    if (last.governors().size() > 4 && dice.oneIn(2)) {
      String demoted = dice.among(last.governors());
      changes.add(change(Change.Kind.ROLE, demoted, Role.PUBLIC, Defaults.lastChangeEnds(changes)));
    }
    Optional<NetworkId> target = Optional.of(NetworkId.TESTNET).filter(any -> dice.oneIn(2));
    return ScenarioGenerator.endingWith(
        new Scenario.Upgrade(target, activation, yes, no, dice.between(1, 3)),
        ScenarioDraft.of(scenario, d -> d.changes = changes));
  }

  /** Kills honest validators, or cuts their power, within two heights of each change. */
  static Scenario withCrashes(Scenario scenario, Dice dice) {
    if (scenario.faults().stream().anyMatch(Tolerance::forgets)) {
      return scenario;
    }
    List<Rule> crashes = new ArrayList<>();
    List<String> honest = ScenarioGenerator.honest(scenario);
    for (int number = 1; number <= scenario.changes().size(); number++) {
      Change change = scenario.changes().get(number - 1);
      List<String> others = dice.some(dice.between(0, 2), honest);
      for (String node : honest) {
        if (others.contains(node)
            || (node.equals(change.newcomer().orElse(change.node())) && dice.oneIn(2))) {
          crashes.add(crash(node, number, dice));
        }
      }
    }
    return scenario.withRules(RuleDraft.join(scenario.rules(), crashes));
  }

  private static Rule crash(String node, int change, Dice dice) {
    Optional<SigningStep> signs = Optional.of(dice.among(Storm.VOTES)).filter(any -> dice.oneIn(2));
    Trigger at = Trigger.ANY.signing(signs).near(change, dice.between(-2, 1));
    HostFault fault = dice.oneIn(2) ? HostFault.KILL : HostFault.POWER_LOSS;
    return new RuleDraft(fault).on(node).at(at).lasting(dice.millis(50, 2_000)).build();
  }
}

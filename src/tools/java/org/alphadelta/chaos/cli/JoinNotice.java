package org.alphadelta.chaos.cli;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.run.JoinPlan;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.supervisor.OwnValidator;
import org.alphadelta.core.Durations;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.config.PeerAddress;

/** Tells the user what {@code adn chaos join} will do, and what will remain of it. */
record JoinNotice(JoinPlan plan) {
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    appendNetwork(lines);
    appendAttack(lines, plan.scenario());
    lines.add("What will remain:");
    appendLastingEffects(lines);
    lines.add(describeFaultTolerance(plan.validator().genesis().committee()));
    return lines;
  }

  String confirmationWarning() {
    OwnValidator validator = plan.validator();
    return "The validator "
        + validator.address(validator.key())
        + " will attack its network with its own key. Evidence against it cannot be taken back.";
  }

  private void appendNetwork(List<String> lines) {
    OwnValidator validator = plan.validator();
    lines.add("The network is " + validator.genesis().id() + ". In the scenario:");
    for (Roster.Node node : validator.roster(plan.scenario()).nodes()) {
      String own = node.byzantine() ? " (this home)" : "";
      lines.add("  " + node.name() + " is " + validator.address(node.key()) + own);
    }
    List<String> peers =
        validator.config().p2p().peers().stream()
            .map(PeerAddress::address)
            .map(String::valueOf)
            .toList();
    lines.add(
        peers.isEmpty()
            ? "The home has no configured peer, so the node dials nobody and waits to be dialed."
            : "The node dials only its configured peers: " + String.join(", ", peers) + ".");
  }

  private void appendAttack(List<String> lines, Scenario scenario) {
    lines.add("It catches up, and then runs these behaviours:");
    for (Rule rule : scenario.rules()) {
      String description = plan.catalog().names().find(rule.does()).orElseThrow().description();
      lines.add("  " + rule.does() + ": " + description);
    }
    lines.add(
        "The file's heights count from the height at which the node joins. The run ends after %s heights, after %s, or at Ctrl-C."
            .formatted(scenario.end().height(), Durations.formatHocon(scenario.end().atMost())));
    lines.add("The file's 'network' only supplies names, and its 'load' is not sent.");
    if (!scenario.expect().equals(Scenario.Expectations.NONE)) {
      lines.add("The file's 'expect' is not checked, because that needs the other nodes' records.");
    }
  }

  private void appendLastingEffects(List<String> lines) {
    lines.add(
        "  In the other nodes' journals, for good: evidence of each double signature by this key.");
    lines.add(
        "  On the chain, for good: the blocks and votes that this validator signs, and any"
            + " transaction of a behaviour. Its fee and amount come from this validator's account.");
    lines.add(
        "  On the other nodes: disconnects in their logs. They may ban this machine's address for"
            + " a minute.");
    lines.add(
        "  In this home: a signing state that covers the forged signatures, so 'adn start' works"
            + " afterwards. If this command is killed, run 'adn signer recover' first.");
  }

  private static String describeFaultTolerance(Committee committee) {
    int tolerated = committee.toleratedFaults();
    return "A committee of "
        + committee.size()
        + (tolerated == 0
            ? " tolerates no faulty validator. The chains may stall or fork because of this run."
            : " tolerates "
                + tolerated
                + (tolerated == 1 ? " faulty validator" : " faulty validators")
                + ", and this is one. If "
                + (tolerated == 1 ? "another is" : tolerated + " others are")
                + " down or faulty meanwhile, the chains may stall or fork.");
  }
}

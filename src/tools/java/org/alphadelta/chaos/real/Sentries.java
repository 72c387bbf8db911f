package org.alphadelta.chaos.real;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;

/**
 * Puts validators behind their sentries (docs/tasks/sentries.md), and checks that they stay there.
 */
record Sentries(RunContext run) {
  /** Returns why a scenario's sentries cannot run, if they cannot. */
  static Optional<String> refusal(Scenario scenario) {
    Deployment given = scenario.deployment();
    if (given.sentries().isEmpty()) {
      return Optional.empty();
    }
    if (given.relays()) {
      return Optional.of("Relays cannot read what sentries carry. Set 'network.relays = false'.");
    }
    if (scenario.network().clustered().stream().anyMatch(given.sentries()::containsKey)) {
      return Optional.of("A run cannot put a cluster behind sentries. Choose another validator.");
    }
    return scenario.life().stream()
        .filter(one -> breaksSetup(one, given))
        .findFirst()
        .map(
            one ->
                "A run does not set sentries up again after a handover or a lost disk. Remove the operation '"
                    + one.describe()
                    + "'.");
  }

  private static boolean breaksSetup(Operation operation, Deployment given) {
    return operation.kind() == Operation.Kind.LOSE_DISK
        ? given.sentries().containsKey(operation.node())
            || given.allSentries().contains(operation.node())
        : operation.target().equals(Optional.of(NetworkId.MAINNET));
  }

  /** Gives each private validator and its sentries each other's node keys. */
  void configure() {
    run.scenario().deployment().sentries().forEach(this::configure);
  }

  private void configure(String validator, List<String> sentries) {
    set(
        validator,
        "adn.p2p.sentries",
        sentries.stream().map(one -> nodeKey(one) + "@" + address(one)).toList());
    sentries.forEach(one -> set(one, "adn.p2p.guarded-peers", List.of(nodeKey(validator))));
  }

  private void set(String node, String key, List<String> values) {
    run.terminal().configure(run.homes().node(node).path(), List.of(key + "=" + Json.tree(values)));
  }

  /** Checks that each private validator that responds has direct links only to its sentries. */
  List<Event> inspect() {
    return run.scenario().deployment().sentries().entrySet().stream()
        .flatMap(one -> inspect(one.getKey(), one.getValue()).stream())
        .toList();
  }

  private Optional<Event> inspect(String validator, List<String> sentries) {
    try {
      List<String> direct =
          run.homes().node(validator).member().peerAddresses().stream()
              .filter(address -> !address.startsWith("tunnel"))
              .toList();
      boolean hidden = sentries.stream().map(this::address).toList().containsAll(direct);
      return Optional.of(
          new Event.Inspected(
              validator, "links.private", hidden, "it has direct links to " + direct));
    } catch (OperatorError | UncheckedIOException down) {
      return Optional.empty();
    }
  }

  private String nodeKey(String node) {
    return run.homes().node(node).nodeKey().hex();
  }

  private String address(String node) {
    return "127.0.0.1:" + run.homes().node(node).member().p2pPort();
  }
}

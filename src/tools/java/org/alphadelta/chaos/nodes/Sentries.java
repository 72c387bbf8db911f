package org.alphadelta.chaos.nodes;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.ConfigLoader;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;

/**
 * Puts validators behind their sentries (docs/tasks/sentries.md), and checks that they stay there.
 */
record Sentries(RunContext run) {

  /** Gives each private validator and its sentries each other's node keys. */
  void configure() {
    Stage first = run.scenario().firstStage();
    first.running().forEach(node -> configure(node, first));
  }

  /** Configures a home if it is a sentry's or a private validator's, and returns whether it is. */
  boolean configure(String node, Stage stage) {
    for (String validator : validators()) {
      if (validator.equals(node)) {
        for (String machine : stage.deployment().machinesOf(node, stage.committee())) {
          set(
              machine,
              "adn.p2p.sentries",
              of(node).stream().map(one -> nodeKey(one) + "@" + address(one)).toList());
        }
        return true;
      }
      if (of(validator).contains(node)) {
        set(node, "adn.p2p.guarded-peers", machines(validator).map(this::nodeKey).toList());
        if (stays(validator, stage)) {
          NodeHome sentry = run.homes().node(node);
          run.homes().pin(sentry, run.homes().pins(stage.place(validator)));
          String network = stage.network(stage.place(validator)).label();
          run.terminal()
              .configure(
                  sentry.path(), List.of("adn.network=" + network, "adn.genesis.follow=chain"));
        } else {
          run.terminal()
              .configure(run.homes().node(node).path(), List.of("adn.genesis.follow=succession"));
        }
        return true;
      }
    }
    return false;
  }

  private static boolean stays(String validator, Stage stage) {
    return stage.stayers().contains(validator)
        || (stage.committee().members().contains(validator)
            && stage.proposed().filter(one -> !one.yes().contains(validator)).isPresent());
  }

  /**
   * Keeps sentries on the old chains while their validator has not voted Yes on the proposed
   * upgrade, and releases them if that upgrade fails.
   */
  void holdBack(OperatorDriver driver) {
    Stage stage = driver.stage();
    for (String validator : stage.deployment().sentries().keySet()) {
      for (NodeHome sentry : of(validator).stream().map(run.homes()::node).toList()) {
        boolean isHeld =
            ConfigLoader.peek(sentry.layout(), Map.of(), ConfigKeys.GENESIS_FOLLOW)
                == NodeConfig.Follow.CHAIN;
        if (isHeld != stays(validator, stage)) {
          configure(sentry.name(), stage);
          driver.restart(sentry);
        }
      }
    }
  }

  /**
   * Gives a validator new sentries on its present chains, with the keys and addresses of the old
   * ones.
   */
  void replace(String validator, OperatorDriver driver) {
    for (String name : of(validator)) {
      NodeHome sentry = run.homes().node(name);
      new Maintenance(run, driver, sentry).replaceHome();
      driver.restart(sentry);
    }
  }

  /**
   * Replaces the sentries of the validators that hand over. If mainnet needs such a validator, it
   * dials the others until its sentries work.
   */
  void handOver(OperatorDriver driver) {
    Stage stage = driver.stage();
    List<NodeHome> due =
        stage.deployment().sentries().keySet().stream()
            .filter(
                validator ->
                    of(validator).stream()
                        .anyMatch(
                            sentry ->
                                stage.network(stage.place(sentry)) == NetworkId.MAINNET
                                    && run.homes().node(sentry).build() != NetworkId.MAINNET))
            .map(run.homes()::node)
            .toList();
    due.forEach(
        node ->
            driver.await(
                node.name(),
                "the handover of " + node.name(),
                () -> node.build() == NetworkId.MAINNET));
    due.forEach(node -> replace(node.name(), driver));
    List<String> open =
        stage.signing().stream()
            .filter(node -> !validators().contains(node) && run.homes().roster().isHonest(node))
            .toList();
    if (!stage.approves(open)
        || !Quorum.agreement(open.size(), stage.committee().members().size())) {
      due.forEach(node -> dial(node, stage.signing(), driver));
      due.forEach(
          node ->
              driver.awaitWorking(
                  of(node.name()).stream().filter(stage.running()::contains).toList()));
      due.forEach(node -> dial(node, List.of(), driver));
    }
  }

  private void dial(NodeHome node, List<String> peers, OperatorDriver driver) {
    set(
        node.name(),
        "adn.p2p.peers",
        peers.stream().filter(peer -> !peer.equals(node.name())).map(this::address).toList());
    driver.restart(node);
  }

  private Set<String> validators() {
    return run.scenario().deployment().sentries().keySet();
  }

  private List<String> of(String validator) {
    return run.scenario().deployment().sentries().getOrDefault(validator, List.of());
  }

  private void set(String node, String key, List<String> values) {
    run.terminal().configure(run.homes().node(node).path(), List.of(key + "=" + Json.tree(values)));
  }

  /** Checks that each private validator that responds has direct links only to its sentries. */
  List<Event> inspect(OperatorDriver driver) {
    return run.scenario().deployment().sentries().entrySet().stream()
        .flatMap(
            one ->
                driver.responsive(one.getKey()).stream()
                    .flatMap(machine -> inspect(machine.name(), one.getValue()).stream()))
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
    return run.homes().address(node).toString();
  }

  private Stream<String> machines(String node) {
    return run.scenario().deployment().machinesOf(node, run.scenario().network()).stream();
  }
}

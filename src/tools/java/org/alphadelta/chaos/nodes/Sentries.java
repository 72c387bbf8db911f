package org.alphadelta.chaos.nodes;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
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

/** Puts validators behind their sentries (docs/tasks/sentries.md). */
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

  /** Records the direct links of each private validator that responds. */
  void recordLinks(OperatorDriver driver) {
    for (String validator : validators()) {
      for (NodeHome machine : driver.responsive(validator)) {
        try {
          List<String> peers =
              machine.member().peerAddresses().stream()
                  .filter(address -> !address.startsWith("tunnel"))
                  .map(this::findNodeAt)
                  .toList();
          driver.record(new Event.LinksListed(machine.name(), peers));
        } catch (OperatorError | UncheckedIOException down) {
          // A stopped machine has no links.
        }
      }
    }
  }

  /** Returns the name of the node that listens at an address, or else the address. */
  private String findNodeAt(String address) {
    return Homes.names(run.scenario()).stream()
        .filter(node -> address(node).equals(address))
        .findFirst()
        .orElse(address);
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

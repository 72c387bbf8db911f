package org.alphadelta.chaos.operations;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Homes;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.NodeConfig;

/** Puts validators behind their sentries (docs/tasks/sentries.md). */
public record Sentries(RunContext run) {

  /** Gives each private validator and its sentries each other's node keys. */
  public void configure() {
    Stage first = run.scenario().firstStage();
    first.running().forEach(node -> configure(node, first));
  }

  /** Configures a home if it is a sentry's or a private validator's, and returns whether it is. */
  boolean configure(String node, Stage stage) {
    for (String validator : privateValidators()) {
      if (validator.equals(node)) {
        for (String machine : stage.deployment().machinesOf(node, stage.committee())) {
          writeSetting(
              machine,
              "adn.p2p.sentries",
              sentriesOf(node).stream().map(one -> nodeKey(one) + "@" + address(one)).toList());
        }
        return true;
      }
      if (sentriesOf(validator).contains(node)) {
        writeSetting(
            node, "adn.p2p.guarded-peers", machines(validator).map(this::nodeKey).toList());
        if (staysOnOldChains(validator, stage)) {
          NodeHome sentry = run.homes().node(node);
          run.homes().copyPins(sentry, run.homes().pinFile(stage.pairOf(validator)));
          String network = stage.network(stage.pairOf(validator)).label();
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

  private static boolean staysOnOldChains(String validator, Stage stage) {
    return stage.remaining().contains(validator)
        || (stage.committee().members().contains(validator)
            && stage.proposed().filter(one -> !one.yes().contains(validator)).isPresent());
  }

  /**
   * Keeps sentries on the old chains while their validator has not voted Yes on the proposed
   * upgrade, and releases them if that upgrade fails.
   */
  void reconfigureToStayOrFollow(OperatorDriver driver) {
    Stage stage = driver.stage();
    for (String validator : stage.deployment().sentries().keySet()) {
      for (NodeHome sentry : sentriesOf(validator).stream().map(run.homes()::node).toList()) {
        boolean isHeld =
            ConfigLoader.readOneOrDefault(sentry.layout(), Map.of(), ConfigKeys.GENESIS_FOLLOW)
                == NodeConfig.Follow.CHAIN;
        if (isHeld != staysOnOldChains(validator, stage)) {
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
  void rebuildSentriesOf(String validator, OperatorDriver driver) {
    for (String name : sentriesOf(validator)) {
      NodeHome sentry = run.homes().node(name);
      new Maintenance(run, driver, sentry).replaceHome();
      driver.restart(sentry);
    }
  }

  /**
   * Replaces the sentries of the validators that hand over. If mainnet needs such a validator, it
   * dials the others until its sentries work.
   */
  void replaceForMainnetHandover(OperatorDriver driver) {
    Stage stage = driver.stage();
    List<NodeHome> due =
        stage.deployment().sentries().keySet().stream()
            .filter(
                validator ->
                    sentriesOf(validator).stream()
                        .anyMatch(
                            sentry ->
                                stage.network(stage.pairOf(sentry)) == NetworkId.MAINNET
                                    && run.homes().node(sentry).requiredBuildNetwork()
                                        != NetworkId.MAINNET))
            .map(run.homes()::node)
            .toList();
    due.forEach(
        node ->
            driver.await(
                node.name(),
                "the handover of " + node.name(),
                () ->
                    driver.machines(node.name()).stream()
                        .anyMatch(one -> one.requiredBuildNetwork() == NetworkId.MAINNET)));
    due.forEach(node -> rebuildSentriesOf(node.name(), driver));
    List<String> open =
        stage.signing().stream()
            .filter(
                node -> !privateValidators().contains(node) && run.homes().roster().isHonest(node))
            .toList();
    if (!stage.hasGovernorSupermajority(open)
        || !Quorum.isConsensusQuorum(open.size(), stage.committee().members().size())) {
      due.forEach(node -> restartWithPeers(node, stage.signing(), driver));
      due.forEach(
          node ->
              driver.awaitNewBlocksOn(
                  sentriesOf(node.name()).stream().filter(stage.running()::contains).toList()));
      due.forEach(node -> restartWithPeers(node, List.of(), driver));
    }
  }

  private void restartWithPeers(NodeHome node, List<String> peers, OperatorDriver driver) {
    for (NodeHome machine : driver.machines(node.name())) {
      run.homes()
          .configurePeers(
              machine,
              peers.stream().filter(peer -> !peer.equals(node.name())).map(this::address).toList());
      driver.restart(machine);
    }
  }

  /** Restarts a validator's sentries with the present node keys of its machines. */
  void admitMachinesOf(String validator, OperatorDriver driver) {
    for (String sentry : sentriesOf(validator)) {
      configure(sentry, driver.stage());
      driver.restart(run.homes().node(sentry));
    }
  }

  private Set<String> privateValidators() {
    return run.scenario().deployment().sentries().keySet();
  }

  private List<String> sentriesOf(String validator) {
    return run.scenario().deployment().sentries().getOrDefault(validator, List.of());
  }

  private void writeSetting(String node, String key, List<String> values) {
    run.terminal()
        .configure(run.homes().node(node).path(), List.of(key + "=" + Json.toTree(values)));
  }

  /** Records the direct links of each private validator that responds. */
  void recordLinks(OperatorDriver driver) {
    for (String validator : privateValidators()) {
      for (NodeHome machine : driver.responsiveMachines(validator)) {
        try {
          List<String> siblings =
              run.scenario().siblingsOf(machine.name()).stream().map(this::nodeKey).toList();
          List<String> peers =
              machine.member().adminClient().get("/v1/admin/peers").findParents("address").stream()
                  .filter(peer -> !siblings.contains(peer.path("node_key").asString("")))
                  .map(peer -> peer.path("address").asString(""))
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
    return run.homes().node(node).readNodeKey().hex();
  }

  private String address(String node) {
    return run.homes().address(node).toString();
  }

  private Stream<String> machines(String node) {
    return run.scenario().deployment().machinesOf(node, run.scenario().network()).stream();
  }
}

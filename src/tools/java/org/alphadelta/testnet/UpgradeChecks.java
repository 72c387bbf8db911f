package org.alphadelta.testnet;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_DELTA;
import static org.alphadelta.chaos.scenario.PairName.SOURCE;
import static org.alphadelta.chaos.scenario.PairName.TARGET;

import com.google.common.collect.Maps;
import com.google.common.collect.TreeMultiset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;
import org.alphadelta.store.disk.HomeLayout;

/** The checks of the old and the new chains after the mission's activation height. */
record UpgradeChecks(
    Inspector check, Scene scene, List<String> founders, Hash proposal, long activation) {
  /** The blocks that the old chains must add after the activation height. */
  private static final long FURTHER = 2;

  private List<String> stayers() {
    return List.copyOf(scene.stage().stayers());
  }

  private boolean isHandover() {
    return scene.stage().network() == NetworkId.MAINNET;
  }

  private long split(ChainName chain) {
    return check.fact("the last common block of " + chain.words(), facts -> facts.split(chain));
  }

  void unchanged() {
    long after = activation + FURTHER;
    long delta = scene.height(DELTA);
    check.read(
        "unchanged.activation", facts -> facts.activates(ALPHA, activation, Optional.empty()));
    check.read("unchanged.committee", facts -> facts.committee(ALPHA, after, founders));
    check.read("unchanged.alpha", facts -> facts.certified(ALPHA, after, founders));
    check.read("unchanged.delta", facts -> facts.certified(DELTA, delta, founders));
    check.read("unchanged.same.alpha", facts -> facts.agreed(ALPHA, after, founders));
    founders.forEach(
        node -> check.files("unchanged.files." + node, scene.node(node).home(), SOURCE));
    check.balances("unchanged.balances", List.of(ALPHA, DELTA), List.of());
  }

  /** Checks the old chains while a No voter runs. {@code target} holds the proposal's files. */
  void continued(String stayer, Path target) {
    long closing = split(DELTA);
    check.read(
        "split.activation", facts -> facts.activates(ALPHA, activation, Optional.of(proposal)));
    check.read("split.certificate", facts -> facts.certified(ALPHA, activation, founders));
    check.read("split.alpha", facts -> facts.committee(ALPHA, activation + 1, stayers()));
    check.read(
        "split.alone.alpha", facts -> facts.certified(ALPHA, activation + FURTHER, stayers()));
    check.read("split.closing", facts -> facts.activates(DELTA, closing, Optional.of(proposal)));
    check.read("split.closing.certificate", facts -> facts.certified(DELTA, closing, founders));
    check.read("split.delta", facts -> facts.certified(DELTA, closing + FURTHER, stayers()));
    check.log().step("split", stayer + " proposes a second upgrade, which must be rejected");
    Terminal.Outcome second =
        scene
            .terminal()
            .type(
                "proposal submit %s --yes --params %s --home %s",
                target.resolve("upgrade.terms"), target, scene.node(stayer).home());
    scene.inspected(
        "split.once",
        second.exitCode() == ExitCode.NO && second.err().contains("upgrade-approved"),
        "exit code "
            + second.exitCode()
            + ": "
            + second.err().strip().lines().reduce("", (one, later) -> later));
  }

  void swapped() {
    List<String> leavers = check.on(TARGET);
    long gate = scene.stage().committee().deltaGate().orElseThrow();
    check.log().step("swap", leavers + " run " + check.generation(TARGET));
    Map<ChainName, Long> before = Maps.toMap(List.of(ALPHA, DELTA), scene::height);
    for (String node : leavers) {
      check.genesis("swap.genesis." + node, node);
      moved("swap.files.", node);
    }
    check.agreed("swap", TARGET, gate + 1, 2);
    references(check.get(leavers.getLast(), "/network/genesis", GenesisPairJson.class), gate);
    check.read("swap.gate", facts -> facts.gated(NEW_DELTA, gate));
    check.read(
        "swap.certificate",
        facts -> facts.certified(NEW_DELTA, 1, scene.stage().committee().members()));
    List<String> staying = check.on(SOURCE);
    if (!staying.isEmpty()) {
      staying.forEach(node -> check.files("swap.files." + node, scene.node(node).home(), SOURCE));
      before.forEach(
          (chain, height) ->
              check.fact(
                  "more blocks of the old " + chain.words(),
                  facts -> facts.agreed(chain, height + 1, staying)));
      scene.inspected(
          "swap.minority",
          true,
          "%s continued alone beyond Alpha %s and Delta %s of %s"
              .formatted(staying, before.get(ALPHA), before.get(DELTA), check.generation(SOURCE)));
    }
    if (isHandover()) {
      archived();
    }
    if (stayers().isEmpty()) {
      leavers.forEach(
          node ->
              concluded(
                  scene.await("the archive of " + node, () -> keeper(node)),
                  node + (isHandover() ? "-archive" : "")));
    }
  }

  private void references(GenesisPairJson genesis, long gate) {
    Optional<Hash> predecessor = Optional.of(scene.pair(SOURCE).alpha());
    var alpha = genesis.alpha().header();
    var delta = genesis.delta().header();
    check.expect(
        "swap.references",
        List.of(
            delta.anchor(),
            alpha.predecessor(),
            delta.predecessor(),
            alpha.deltaMinAlphaBlocks(),
            delta.deltaMinAlphaBlocks()),
        List.of(
            Optional.of(new Anchor(0, scene.pair(TARGET).alpha())),
            predecessor,
            predecessor,
            gate,
            gate),
        "the Delta genesis is anchored at Alpha block 0, and its predecessor is "
            + predecessor.get().brief());
  }

  /** Checks the home of a Yes voter. {@code prefix} begins the id, except after a handover. */
  void moved(String prefix, String node) {
    Path home = scene.node(node).home();
    if (!isHandover()) {
      scene.await(
          "the end of the upgrade on " + node,
          () -> Optional.of(scene.node(node).upgradeStep()).filter("completed"::equals));
      check.files(prefix + node, home, TARGET, SOURCE);
      return;
    }
    long handovers =
        check.log().exits(node).stream()
            .filter(exit -> exit.detail().startsWith("exit code " + ExitCode.OTHER_BUILD))
            .count();
    Hash target = scene.pair(TARGET).alpha();
    check.expect(
        "handover." + node,
        List.of(
            handovers,
            check.status(node).build(),
            MissionDirectory.json(new HomeLayout(home).upgradeInfo()).at("/target/alpha").asText()),
        List.of(1L, "mainnet", target.hex()),
        "1 handover to genesis " + target.brief() + "; the mainnet build is running");
    check.files("handover.home." + node, home, TARGET);
    check.files("handover.archive." + node, new HomeLayout(home).archive().home(), SOURCE);
  }

  /** Checks a node that has started on the old chains after the upgrade. */
  void stayed(String node) {
    if (stayers().isEmpty()) {
      concluded(scene.node(node), node);
    } else {
      long height = activation + FURTHER;
      check.read(
          "late.alone." + node,
          facts ->
              facts
                  .agreed(ALPHA, height, List.of(node))
                  .flatMap(any -> facts.certified(ALPHA, height, stayers())));
    }
    check.files("late.home." + node, scene.node(node).home(), SOURCE);
  }

  /** Returns the process that serves the old chains of a Yes voter. */
  private Optional<LiveMember> keeper(String node) {
    return isHandover()
        ? Optional.ofNullable(scene.archives().get(node))
        : Optional.of(scene.node(node));
  }

  private void archived() {
    check
        .log()
        .step(
            "handover", "Check that archive nodes without keys serve " + check.generation(SOURCE));
    Hash hash = check.fact("the activation block", facts -> facts.hash(ALPHA, activation));
    Set<Hash> served =
        scene.archives().values().stream()
            .map(archive -> served(archive, ALPHA, activation))
            .collect(Collectors.toSet());
    check.expect(
        "handover.alpha",
        served,
        Set.of(hash),
        "alpha block %s is %s on the archives of %s"
            .formatted(activation, hash.brief(), scene.archives().keySet()));
  }

  private Hash served(LiveMember keeper, ChainName chain, long height) {
    String path =
        "/%s/%s/block/%s?generation=0"
            .formatted(scene.pair(SOURCE).network(), chain.kind(), height);
    return scene
        .await(path + " on " + keeper.name(), () -> keeper.ask(path, BlockJson.class))
        .hash();
  }

  private void concluded(LiveMember keeper, String name) {
    for (ChainName chain : List.of(ALPHA, DELTA)) {
      String id = "concluded." + name + "." + chain.label();
      long last = split(chain);
      Hash genesis = scene.pair(SOURCE).hash(chain.kind());
      long height =
          scene
              .await(
                  "the end of " + chain.words() + " on " + name,
                  () ->
                      keeper.status().stream()
                          .flatMap(status -> status.chains().stream())
                          .filter(one -> one.genesisHash().equals(genesis) && one.concluded())
                          .findFirst())
              .height();
      check.expect(
          id,
          served(keeper, chain, height),
          check.fact(id, facts -> facts.hash(chain, last)),
          chain.kind() + " ends with block " + last + " at Alpha height " + activation);
      check.read(id + ".certificate", facts -> facts.certified(chain, last, founders));
      check.read(id + ".successor", facts -> facts.committee(chain, last + 1, List.of()));
    }
  }

  /** Checks all accounts. The {@code undisturbed} Yes voters must know their waiting transfers. */
  void balances(Predicate<String> undisturbed) {
    check.log().step("balances", "Compare the accounts on all nodes with the replayed chains");
    List<String> wrong = new ArrayList<>();
    List<String> fates = new ArrayList<>();
    for (ChainName chain : List.of(ALPHA, DELTA)) {
      wrong.addAll(check.wrongAccounts(chain));
      for (String node : check.on(TARGET).stream().filter(undisturbed).toList()) {
        keeper(node)
            .ifPresent(
                keeper ->
                    scene
                        .waiting(node, chain)
                        .forEach(id -> fates.add(fate(check.reader(keeper, chain), id))));
      }
    }
    fates.stream()
        .filter(fate -> !fate.equals("chain-left") && !fate.equals("final"))
        .forEach(fate -> wrong.add("a transfer that waited at the activation is " + fate));
    check.log().note("Transfers that waited at the activation: " + TreeMultiset.create(fates));
    check.balances("swap.balances", List.of(NEW_ALPHA, NEW_DELTA), wrong);
  }

  /** An archive may have followed the old chain to a block that holds the transfer. */
  private String fate(ChainProbe chain, Hash id) {
    return scene.await(
        "the drop of " + id.brief(),
        () ->
            chain
                .status(id)
                .map(
                    status ->
                        status.height().isPresent()
                            ? "final"
                            : status
                                .dropped()
                                .map(drop -> drop.reason())
                                .orElse(status.status().label()))
                .or(() -> Optional.of("unknown"))
                .filter(fate -> !fate.equals("pending")));
  }
}

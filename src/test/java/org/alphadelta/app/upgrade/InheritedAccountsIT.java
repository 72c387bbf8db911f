package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.BlockEvent;
import org.alphadelta.journal.NodeEvent.AccountsInherited;
import org.alphadelta.journal.NodeEvent.InheritanceProof;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Upgrades whole nodes to chains that inherit their accounts. Nobody stays on the old chains. */
@NotInMainnetBuild
@Tag("full")
@Simulated
class InheritedAccountsIT {
  static final Map<String, String> PRUNING =
      Map.of("ADN_LEDGER_KEEP_BLOCKS", "200", "ADN_STATE_SNAPSHOT_HEIGHTS", "5");

  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;

  @TempDir private Path directory;

  @Test
  void aValidatorAndAnObserverInheritTwiceAndJournalItOnce() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, TIMING)) {
      LiveMember validator = network.members().getFirst();
      List<LiveMember> both =
          List.of(validator, network.newcomer("observer", List.of("--observer")));
      both.forEach(network::start);
      await("start", () -> both.stream().allMatch(node -> node.height(ChainKind.DELTA) >= 0));
      JsonNode balance = account(validator, network.pair(), ChainKind.DELTA, validator);

      ProposedUpgrade first = upgrade(network, network.pair(), both);
      network.kill(validator);
      network.start(validator);
      await("restart", () -> validator.newestHeight() >= 0 && validator.hasUpgraded());
      ProposedUpgrade second = upgrade(network, first.target(), both);

      for (LiveMember node : both) {
        assertThat(account(node, second.target(), ChainKind.DELTA, validator)).isEqualTo(balance);
        assertThat(inherited(node)).hasSize(4).isEqualTo(inherited(validator));
      }
      assertThat(inherited(validator).getFirst().height()).isEqualTo(first.activation());
      String root = inherited(validator).getLast().root().brief();
      network.stop(both);
      both.forEach(node -> ProposedUpgrade.adn("journal", "verify", "--home", node.home()));
      assertThat(explanation(validator)).contains(root);
      assumeTrue(SecondVerifier.isPresent(), "no python3");
      assertThat(SecondVerifier.second(validator.home()).verdict()).isEqualTo("ok");
    }
  }

  private static ProposedUpgrade upgrade(
      LiveNetwork network, GenesisPairId source, List<LiveMember> nodes) {
    network
        .trigger(source.chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, source, TIMING, network.members(), TIMING.inheritingOptions());
    upgrade.approve(network.members());
    upgrade.activate();
    network
        .trigger(upgrade.target().chain(ChainKind.ALPHA))
        .advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    nodes.forEach(node -> awaitDelta(node, upgrade));
    return upgrade;
  }

  /** The new committee has three members, so its first block needs the late one. */
  @Test
  void aLateMemberSkipsPrunedBlocksAndVotesOnTheFirstBlock() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      LiveMember late = network.proposer(0);
      List<LiveMember> members = List.of(late, network.proposer(1), network.proposer(2));
      LiveMember retiring = network.proposer(3);
      ProposedUpgrade upgrade = upgradeWithout(late, network, members);
      await(
          "accounts of the others",
          () -> inherited(network.proposer(1)).size() == 1 && inherited(retiring).size() == 1);
      network.stop(others(network, late));
      others(network, late).forEach(other -> prune(other, network.pair()));
      network.members().forEach(network::start);

      network.members().forEach(node -> awaitDelta(node, upgrade));
      await("end of the upgrade", late::hasUpgraded);

      assertThat(inherited(late).getFirst()).isEqualTo(inherited(retiring).getFirst());
      assertThat(inherited(late).getFirst().proof()).isEqualTo(InheritanceProof.SOURCE_BLOCK);
      assertThat(inherited(late).getLast().root()).isEqualTo(inherited(retiring).getLast().root());
      assertSkipped(network, late, upgrade);
    }
  }

  @Test
  void aLateVoterBeginsFromASnapshotIfTheNewChainsArePrunedToo() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      LiveMember late = network.proposer(0);
      List<LiveMember> others = others(network, late);
      ProposedUpgrade upgrade = upgradeWithout(late, network, network.members());
      others.forEach(
          other -> await("new blocks", () -> other.hasUpgraded() && other.newestHeight() > 5));
      network.stop(others);
      others.forEach(other -> prune(other, network.pair()));
      others.forEach(other -> prune(other, upgrade.target()));
      network.members().forEach(member -> network.start(member, PRUNING));

      awaitDelta(late, upgrade);
      await("end of the upgrade", late::hasUpgraded);

      assertThat(account(late, upgrade.target(), ChainKind.ALPHA, late))
          .isEqualTo(account(late, network.pair(), ChainKind.ALPHA, late));
      assertSkipped(network, late, upgrade);
    }
  }

  private static ProposedUpgrade upgradeWithout(
      LiveMember late, LiveNetwork network, List<LiveMember> next) {
    network.members().forEach(network::start);
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, next, ChainTiming.running(100).inheritingOptions());
    network.members().stream()
        .filter(member -> !next.contains(member))
        .forEach(member -> upgrade.vote(member, "yes"));
    upgrade.approve(next);
    upgrade.holdBeforeActivation(late);
    network.kill(late);
    upgrade.activate();
    others(network, late)
        .forEach(other -> await("closing block", () -> other.has("succession", "source-closed")));
    return upgrade;
  }

  /** Prunes all but the newest Alpha block. Running nodes could lag by more than that. */
  static void prune(LiveMember stopped, GenesisPairId pair) {
    Path blocks = new HomeLayout(stopped.home()).blocks(pair, ChainKind.ALPHA);
    try (LevelBlockStore store = LevelBlockStore.open(blocks, new Retention(1_000, 1, 0))) {
      CompletableFuture<Boolean> pruned = new CompletableFuture<>();
      store.startMaintenance(() -> pruned.complete(true));
      await("the pruning", pruned::isDone);
      assertThat(pruned).isCompletedWithValue(true);
    }
  }

  private static void assertSkipped(LiveNetwork network, LiveMember late, ProposedUpgrade upgrade) {
    assertThat(late.height(ChainKind.ALPHA)).isLessThan(upgrade.activation());
    await(
        "no stall of the old chains",
        () ->
            late.status()
                .filter(
                    status ->
                        status.conditions().stream()
                            .allMatch(one -> one.code().matches("links-missing|margin-lost")))
                .isPresent());
    network.stop(List.of(late));
    Adn.Outcome verified = Adn.run("journal", "verify", "--home", late.home().toString());
    assertThat(verified.exitCode()).as(verified.out()).isZero();
    assertThat(verified.out()).contains("unchecked succession");
  }

  private static List<LiveMember> others(LiveNetwork network, LiveMember late) {
    return network.members().stream().filter(member -> !member.equals(late)).toList();
  }

  private static void awaitDelta(LiveMember node, ProposedUpgrade upgrade) {
    String latest = "/network/delta/height/latest?generation=" + upgrade.target().generation();
    await(
        "new Delta block at " + node.name(),
        () -> node.ask(latest).filter(head -> head.path("height").asLong() > 0).isPresent());
  }

  private static JsonNode account(
      LiveMember asked, GenesisPairId pair, ChainKind kind, LiveMember owner) {
    String path = "/network/program/%s/mapping/account/%s?generation=%s";
    JsonNode value =
        asked
            .node()
            .get(path.formatted(Mappings.program(kind), owner.address(), pair.generation()))
            .path("value");
    assertThat(value).isNotEmpty();
    return value;
  }

  private static List<AccountsInherited> inherited(LiveMember node) {
    return node.events("node")
        .filter(event -> event.manifest().contains("accounts-inherited"))
        .map(event -> BlockEvent.CODEC.decode(event.payload()).orThrow().event())
        .map(event -> Codec.forType(AccountsInherited.class).decode(event).orThrow())
        .toList();
  }

  private static String explanation(LiveMember node) {
    return OperatorCommands.json(
            List.of("journal", "explain", "upgrade", "--home", node.home().toString()))
        .toString();
  }
}

package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ChainTiming.ON_DEMAND;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.HomeTree;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only {@code chains/current} says which chains a home runs, whatever its other files say. */
@NotInMainnetBuild
@Simulated
class HomeNetworkIT {
  private static final Map<String, String> MAINNET_BUILD = Map.of("ADN_BUILD", "mainnet");

  @TempDir private Path directory;

  @Test
  void theNewPinFileDoesNoHarmBeforeOrAfterAHandover() throws IOException {
    LiveNetwork network = foundTestnet(2);
    LiveMember early = network.members().getFirst();
    LiveMember late = network.members().getLast();
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    upgrade.approve(network.members());

    copyNewPins(early);
    restart(network, early, Map.of());
    handOver(network, upgrade);
    awaitBlocks(network.members(), upgrade.target());
    copyNewPins(late);
    network.members().forEach(member -> restart(network, member, MAINNET_BUILD));
    awaitBlocks(network.members(), upgrade.target());

    for (LiveMember member : network.members()) {
      network.stop(List.of(member));
      terminal().withBuildFor(NetworkId.MAINNET).adn("start --check --home %s", member.home());
    }
    assertThat(
            type("start --archive --check --home %s", early.home().resolve("archive")).exitCode())
        .isZero();
  }

  @Test
  @Tag("full")
  void theNewPinFileDoesNotMoveAValidatorThatStays() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 4, ON_DEMAND);
    network.members().forEach(network::start);
    LiveMember stays = network.members().getLast();
    LiveMember moves = network.members().getFirst();
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    upgrade.approve(network.members().subList(0, 3));
    copyNewPins(moves);
    restart(network, moves, Map.of());
    upgrade.activate();
    await("the upgrade", moves::hasUpgraded);
    await("its certificate", () -> Files.exists(new HomeLayout(stays.home()).certificates()));

    copyNewPins(stays);
    restart(network, stays, Map.of());

    await(
        "the condition", () -> stays.ask("/v1/node/conditions").toString().contains("left-behind"));
    assertThat(stays.status().orElseThrow().pair()).contains(PairJson.of(network.pair()));
    ProposedUpgrade.adn("upgrade", "follow", "--home", stays.home(), "--yes");
    restart(network, stays, Map.of());
    awaitBlocks(network.members(), upgrade.target());
  }

  @Test
  void anObserverThatStopsFollowingKeepsItsChainsWithAnOldPinFile() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, ON_DEMAND);
    LiveMember observer = network.newcomer("observer", List.of("--observer"));
    List.of(network.members().getFirst(), observer).forEach(network::start);
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    upgrade.approve(network.members());
    upgrade.activate();
    awaitBlocks(List.of(observer), upgrade.target());

    restart(network, observer, Map.of("ADN_GENESIS_FOLLOW", "chain"));

    awaitBlocks(List.of(observer), upgrade.target());
  }

  @ParameterizedTest
  @ValueSource(strings = {"devnet", "testnet", "mainnet"})
  void aPinFileForOtherChainsIsRefusedBeforeAnythingIsWritten(String label) throws IOException {
    LiveNetwork network = foundTestnet(1);
    LiveMember node = network.members().getFirst();
    await("chains", () -> node.newestHeight() >= 0);
    network.stop(List.of(node));
    NetworkId named = NetworkId.ofLabel(label).orElseThrow();
    GenesisPairId other =
        new GenesisPairId(named, 0, network.pair().delta(), network.pair().alpha());
    Files.writeString(
        new HomeLayout(node.home()).pins(), PinFile.format(Pins.of(other, network.committee())));
    HomeTree before = HomeTree.of(node.home());

    network.start(node);

    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.USAGE);
    assertThat(HomeTree.of(node.home())).isEqualTo(before);
    assertThat(type("start --check --home %s", node.home()).exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aMainnetHomeNeedsNoNoteAndRestoresItsPointer() throws IOException {
    LiveNetwork network = foundTestnet(1);
    LiveMember node = network.members().getFirst();
    HomeLayout home = new HomeLayout(node.home());
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    upgrade.approve(network.members());
    upgrade.activate();
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.OTHER_BUILD);

    Files.delete(home.upgradeInfo());
    network.start(node, MAINNET_BUILD);
    awaitBlocks(network.members(), upgrade.target());
    network.stop(List.of(node));

    Files.delete(home.currentPairFile());
    network.start(node, Map.of()); // the build that a service chooses by adn.network
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.OTHER_BUILD);

    Files.delete(home.genesisCache());
    Files.writeString(home.currentPairFile(), "damaged");
    terminal().withBuildFor(NetworkId.MAINNET).adn("start --check --home %s", node.home());
    network.start(node, Map.of());
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.OTHER_BUILD);
    assertThat(home.currentPairFile()).content().startsWith("mainnet ");
    network.start(node, MAINNET_BUILD);
    awaitBlocks(network.members(), upgrade.target());
  }

  @Test
  void theNewPinFileDoesNotMoveAHomeThatHasLostItsPointer() throws IOException {
    LiveNetwork network = foundTestnet(1);
    LiveMember node = network.members().getFirst();
    HomeLayout home = new HomeLayout(node.home());
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    upgrade.approve(network.members());
    network.stop(List.of(node));
    copyNewPins(node);

    Files.delete(home.currentPairFile());
    network.start(node, Map.of());
    await("the pointer", () -> Files.exists(home.currentPairFile()));
    assertThat(home.currentPairFile()).content().startsWith("testnet ");
    upgrade.activate();
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.OTHER_BUILD);

    Files.delete(home.currentPairFile()); // before the first start of the mainnet build
    Files.writeString(home.config(), "adn.network = mainnet\n", StandardOpenOption.APPEND);
    network.start(node, MAINNET_BUILD);
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.WRONG_BUILD);
    network.start(node, Map.of());
    assertThat(awaitExit(network, node)).isEqualTo(ExitCode.OTHER_BUILD);
    network.start(node, MAINNET_BUILD);
    awaitBlocks(network.members(), upgrade.target());
  }

  @Test
  @Tag("full")
  void aYesIsRefusedWhileThePinFileIsThatOfARivalProposal() throws IOException {
    LiveNetwork network = foundTestnet(2);
    LiveMember node = network.members().getFirst();
    ProposedUpgrade first = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    first.awaitRebuild(node);
    copyNewPins(node);
    String corrected =
        terminal()
            .adn(
                "upgrade propose --yes --network mainnet --no-accounts --activation-height %s --home %s",
                first.activation(), network.members().getLast().home())
            .path("proposal_id")
            .asString();
    await("the rival", () -> node.ask("/v1/proposals/" + corrected).isPresent());

    Terminal.Outcome vote = type("proposal vote %s yes --yes --home %s", corrected, node.home());

    assertThat(vote.exitCode()).as(vote.err()).isEqualTo(ExitCode.PREFLIGHT_FAILS);
    assertThat(vote.err()).contains("pins.json");
    terminal().adn("proposal vote %s yes --yes --home %s", first.id(), node.home());
  }

  @Test
  void aTokenOfTestnetPaysNoMainnetCredits() throws IOException {
    LiveNetwork network = foundTestnet(1);
    LiveMember node = network.members().getFirst();
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    String faucet = createToken(node, "faucet");
    assertThat(pay(node, faucet, NetworkId.TESTNET).exitCode()).isZero();
    upgrade.awaitRebuild(node);
    assertThat(type("upgrade preflight --home %s", node.home()).out())
        .containsPattern("tokens.*faucet");
    upgrade.approve(network.members());

    handOver(network, upgrade);
    awaitBlocks(network.members(), upgrade.target());

    assertThat(pay(node, faucet, NetworkId.MAINNET).err()).contains("no-token");
    assertThat(pay(node, createToken(node, "payroll"), NetworkId.MAINNET).exitCode()).isZero();
  }

  @Test
  void aBackupFromMainnetFitsEitherPinFileAndEndsTheTokensOfTestnet() throws IOException {
    LiveNetwork network = foundTestnet(1);
    LiveMember node = network.members().getFirst();
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ON_DEMAND);
    createToken(node, "faucet");
    upgrade.approve(network.members());
    upgrade.activate();
    awaitExit(network, node);
    HomeLayout stale = new HomeLayout(directory.resolve("stale"));
    Directories.copy(node.home(), stale.root());
    network.start(node, MAINNET_BUILD);
    awaitBlocks(network.members(), upgrade.target());
    network.stop(List.of(node));
    Terminal mainnet = terminal().withBuildFor(NetworkId.MAINNET);
    Path backup = directory.resolve("backup");
    mainnet.adn("backup create %s --home %s", backup, node.home());

    copyNewPins(node);
    mainnet.adn("backup restore %s --home %s --yes", backup, node.home());
    mainnet.adn("backup restore %s --home %s --yes", backup, stale.root());

    assertThat(stale.adminTokens()).doesNotExist();

    Path misled = directory.resolve("misled");
    Files.writeString(
        stale.pins(),
        PinFile.format(new Pins(NetworkId.DEVNET, 0, new TreeSet<>(Set.of(node.key())))));
    mainnet.adn("backup create %s --home %s", misled, stale.root());
    assertThat(
            mainnet
                .type("backup restore %s --home %s", misled, directory.resolve("new"))
                .exitCode())
        .isEqualTo(ExitCode.NO);
  }

  private String createToken(LiveMember node, String name) throws IOException {
    return terminal()
        .adn("token create %s --scope pay --home %s", name, node.home())
        .path("token")
        .asString();
  }

  private Terminal.Outcome pay(LiveMember node, String token, NetworkId network)
      throws IOException {
    return terminal()
        .with("ADN_TOKEN", token)
        .type(
            "tx transfer --home %s --chain alpha --amount 9 --to %s",
            node.home(), new Address(network, node.key()));
  }

  private LiveNetwork foundTestnet(int validators) throws IOException {
    LiveNetwork network =
        LiveNetwork.found(
            directory,
            NetworkId.TESTNET,
            validators,
            List.of(),
            ON_DEMAND.options(NetworkId.TESTNET));
    network.members().forEach(network::start);
    return network;
  }

  private void copyNewPins(LiveMember node) throws IOException {
    Files.copy(
        directory.resolve("successor/pins.json"),
        new HomeLayout(node.home()).pins(),
        StandardCopyOption.REPLACE_EXISTING);
  }

  private static void restart(LiveNetwork network, LiveMember node, Map<String, String> variables) {
    network.stop(List.of(node));
    network.start(node, variables);
  }

  private static void handOver(LiveNetwork network, ProposedUpgrade upgrade) {
    upgrade.activate();
    for (LiveMember member : network.members()) {
      assertThat(awaitExit(network, member)).isEqualTo(ExitCode.OTHER_BUILD);
      network.start(member, MAINNET_BUILD);
    }
  }

  private static int awaitExit(LiveNetwork network, LiveMember node) {
    await("the exit of " + node.name(), () -> !network.isAlive(node));
    return network.exitCode(node).orElseThrow();
  }

  private static void awaitBlocks(List<LiveMember> nodes, GenesisPairId pair) {
    for (LiveMember node : nodes) {
      await(
          node.name() + " on " + pair,
          () -> node.status().flatMap(StatusJson::pair).equals(Optional.of(PairJson.of(pair))));
      long height = deltaHeight(node);
      await("Delta blocks at " + node.name(), () -> deltaHeight(node) > height + 1);
    }
  }

  private static long deltaHeight(LiveMember node) {
    return node.ask("/network/delta/height/latest")
        .map(head -> head.path("height").asLong())
        .orElse(0L);
  }

  private Terminal terminal() throws IOException {
    return Terminal.open(directory.resolve("typed.sh"), command -> {});
  }

  private Terminal.Outcome type(String line, Object... values) throws IOException {
    return terminal().type(line, values);
  }
}

package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Yes voter loses its disk around the handover to mainnet, and follows the runbooks. */
@NotInMainnetBuild
@Simulated
class HandoverRecoveryIT {
  private static final String RECOVER = "signer recover --home %s --node %s ";
  private static final String ACCEPT = "--accept-double-signing --yes";
  private static final OtherBuilds LAUNCHER = new OtherBuilds(Path.of("adn"), "");
  private static final ChainTiming TIMING = new ChainTiming(1_000, 16);

  @TempDir private Path directory;
  private Terminal cli;
  private Terminal mainnetCli;
  private LiveNetwork network;
  private LiveMember peer;
  private LiveMember victim;
  private ProposedUpgrade upgrade;

  @Test
  void aNewHomeWithTheOldPinFileSignsOnMainnet() throws IOException {
    startTestnet(2);
    approveMainnet();
    network.members().forEach(this::handOver);
    awaitMainnetVotes();

    replaceHome();
    assertExit(
        ExitCode.NOT_CONFIRMED,
        cli.type(RECOVER + "--accept-double-signing", victim.home(), peer.node()));
    assertThat(new ChainPointer(new FileDisk(), home()).read()).isEmpty();
    Files.createDirectories(home().chains());
    Files.writeString(home().currentPairFile(), "damaged");
    // The start would verify the chains from another pin file than the recovery.
    assertExit(
        ExitCode.USAGE,
        cli.type(RECOVER + ACCEPT + " --pins %s", victim.home(), peer.node(), mainnetPins()));
    assertExit(ExitCode.DONE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));
    assertExit(
        ExitCode.DONE,
        mainnetCli.type("backup create %s --home %s", directory.resolve("backup"), victim.home()));
    startMainnet(victim);
    awaitMainnetVotes();
    network.stop(List.of(victim));
    startMainnet(victim);

    awaitMainnetVotes();
    assertThat(home().pins()).hasSameTextualContentAs(testnetPins());
  }

  @Test
  void aRecoveredVoterClosesTheOldDeltaAndSignsOnMainnet() throws IOException {
    startTestnet(2);
    approveMainnet();
    stallDeltaUntilActivation();

    replaceHome();
    assertExit(ExitCode.NO, cli.type(RECOVER + "--yes", victim.home(), peer.node()));
    assertThat(SignStates.readAll(home())).isEmpty();
    assertExit(ExitCode.DONE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));
    Files.delete(home().validatorState()); // as after a crash before the last write
    assertExit(ExitCode.DONE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));
    network.start(victim);
    network.members().forEach(this::handOver);

    awaitMainnetVotes();
    assertThat(readState(network.pair().chain(ChainKind.DELTA)).last()).isPresent();
    SignRecord oldAlpha = readState(network.pair().chain(ChainKind.ALPHA));
    assertThat(oldAlpha.watermark()).isEqualTo(Position.SIGNING_DISABLED);
    assertThat(oldAlpha.last()).isEmpty();
  }

  @Test
  @Tag("full")
  void aMainnetHomeThatHasLostItsSigningDirectoryRecoversWithTheOldPinFile() throws IOException {
    startTestnet(2);
    approveMainnet();
    network.members().forEach(this::handOver);
    awaitMainnetVotes();
    network.stop(List.of(victim));

    Directories.delete(home().signing());
    assertExit(ExitCode.DONE, mainnetCli.type(RECOVER + ACCEPT, victim.home(), peer.node()));
    mainnetCli.adn("journal anchor --accept --yes --home %s", victim.home());
    startMainnet(victim);

    awaitMainnetVotes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void aRecoveryThatTakesAHomeToMainnetEndsItsTokens(boolean losesCache) throws IOException {
    startTestnet(2);
    cli.adn("token create faucet --scope pay --home %s", victim.home());
    approveMainnet();
    awaitHandoverExit(victim);
    handOver(peer);
    await("mainnet", () -> peer.newestHeight() >= 0);

    for (Path lost : List.of(home().chains(), home().journal(), home().signing())) {
      Directories.delete(lost);
    }
    if (losesCache) {
      Files.delete(home().genesisCache());
    }
    assertExit(ExitCode.DONE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));

    assertThat(home().adminTokens()).doesNotExist();
  }

  @Test
  @Tag("full")
  void aNodeThatShowsTheClosingBlockOpensNoChain() throws IOException {
    startTestnet(2);
    LiveMember observer = network.newcomer("observer", List.of("--observer"));
    network.start(observer);
    approveMainnet();
    network.members().forEach(this::awaitHandoverExit);

    replaceHome();
    assertExit(ExitCode.NO, cli.type(RECOVER + ACCEPT, victim.home(), observer.node()));

    assertThat(SignStates.readAll(home())).isEmpty();
  }

  @Test
  @Tag("full")
  void eachBackupFromAroundTheHandoverLeadsToMainnet() throws IOException {
    startTestnet(4);
    Path beforeVote = backUp(cli, "before-vote");
    approveMainnet();
    Path afterVote = backUp(cli, "after-vote");
    awaitHandoverExit(victim);
    Path betweenBuilds = backUp(cli, "between-builds");
    assertExit(ExitCode.DONE, mainnetCli.type("journal verify --home %s", victim.home()));
    network.members().forEach(this::handOver);
    awaitMainnetVotes();
    Path onMainnet = backUp(mainnetCli, "on-mainnet");

    for (Path backup : List.of(beforeVote, afterVote, betweenBuilds, onMainnet)) {
      for (Terminal build : List.of(cli, mainnetCli)) {
        restore(build, backup);
        assertExit(ExitCode.DONE, build.type(RECOVER + "--yes", victim.home(), peer.node()));
        network.start(victim);
        handOver(victim);
        awaitMainnetVotes();
      }
    }
  }

  @Test
  @Tag("full")
  void aHomeThatHasImportedTheOldGenesisSignsOnMainnet() throws IOException {
    startTestnet(4);
    approveMainnet();
    network.members().forEach(this::handOver);
    awaitMainnetVotes();

    replaceHome();
    assertExit(
        ExitCode.DONE,
        cli.type(
            "genesis import %s --home %s",
            directory.resolve("genesis/genesis.pair"), victim.home()));
    assertExit(ExitCode.DONE, mainnetCli.type(RECOVER + "--yes", victim.home(), peer.node()));
    startMainnet(victim);

    awaitMainnetVotes();
  }

  @Test
  @Tag("full")
  void aBackupIsRecoveredWithMainnetsPinFileOnlyIfItCanStartWithIt() throws IOException {
    startTestnet(2);
    Path beforeVote = backUp(cli, "before-vote");
    approveMainnet();
    Path afterVote = backUp(cli, "after-vote");
    network.members().forEach(this::handOver);
    awaitMainnetVotes();

    restore(cli, beforeVote);
    Files.copy(mainnetPins(), home().pins(), StandardCopyOption.REPLACE_EXISTING);
    assertExit(ExitCode.USAGE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));

    restore(cli, afterVote);
    Files.copy(mainnetPins(), home().pins(), StandardCopyOption.REPLACE_EXISTING);
    assertExit(ExitCode.DONE, cli.type(RECOVER + ACCEPT, victim.home(), peer.node()));
    network.start(victim);
    handOver(victim);
    awaitMainnetVotes();
  }

  private void startTestnet(int validators) throws IOException {
    cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    mainnetCli = cli.withBuildFor(NetworkId.MAINNET);
    network =
        LiveNetwork.found(
            directory, NetworkId.TESTNET, validators, List.of(), TIMING.options(NetworkId.TESTNET));
    peer = network.members().getFirst();
    victim = network.members().getLast();
    network.members().forEach(network::start);
    await("Delta's first block", () -> victim.height(ChainKind.DELTA) > 0);
  }

  private void approveMainnet() {
    upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, network.members(), TIMING.inheritingOptions());
    upgrade.approve(network.members());
  }

  /** Keeps the victim from voting on Delta, so that only Alpha reaches the upgrade. */
  private void stallDeltaUntilActivation() {
    network.stop(List.of(victim));
    SignRecord delta = readState(network.pair().chain(ChainKind.DELTA));
    FileSignState.overwrite(new FileDisk(), home(), delta.covering(1_000_000));
    network.start(victim);
    await("the activation", () -> peer.has("succession", "alpha-genesis-verified"));
  }

  private void awaitHandoverExit(LiveMember member) {
    await("the exit of " + member.name(), () -> !network.isAlive(member));
    assertThat(network.exitCode(member))
        .as(network.describeExit(member))
        .contains(ExitCode.OTHER_BUILD);
  }

  private void handOver(LiveMember member) {
    awaitHandoverExit(member);
    startMainnet(member);
  }

  private void startMainnet(LiveMember member) {
    network.start(
        member.name(), LAUNCHER.mainnetCommand("start", "--home", member.home().toString()));
  }

  private void awaitMainnetVotes() {
    for (ChainKind kind : ChainKind.values()) {
      ChainId chain = upgrade.target().chain(kind);
      long before = readState(chain).watermark().height();
      await(
          "votes on " + chain,
          () -> {
            assertThat(network.isAlive(victim)).as(() -> network.describeExit(victim)).isTrue();
            return readState(chain).watermark().height() > before + 1;
          });
    }
    assertThat(peer.status().orElseThrow().evidence()).isZero();
  }

  private Path backUp(Terminal build, String name) {
    Path backup = directory.resolve(name);
    assertExit(ExitCode.DONE, build.type("backup create %s --home %s", backup, victim.home()));
    return backup;
  }

  private void restore(Terminal build, Path backup) throws IOException {
    HomeLayout lost = loseDisk();
    assertExit(ExitCode.DONE, build.type("backup restore %s --home %s", backup, victim.home()));
    Directories.copy(lost.keys(), home().keys());
  }

  private void replaceHome() throws IOException {
    HomeLayout lost = loseDisk();
    assertExit(
        ExitCode.DONE,
        cli.type(
            "init --home %s --network testnet --pins %s --peer %s --p2p-port %s --rest-port %s --admin-port 0",
            victim.home(),
            testnetPins(),
            "127.0.0.1:" + peer.p2pPort(),
            victim.p2pPort(),
            victim.restPort()));
    Directories.delete(home().keys());
    Directories.copy(lost.keys(), home().keys());
  }

  private HomeLayout loseDisk() throws IOException {
    network.kill(victim);
    Directories.delete(directory.resolve("lost"));
    return new HomeLayout(Files.move(victim.home(), directory.resolve("lost")));
  }

  private static void assertExit(int expected, Terminal.Outcome outcome) {
    assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(expected);
  }

  private SignRecord readState(ChainId chain) {
    return SignStates.readAll(home()).values().stream()
        .filter(state -> state.chain().equals(chain))
        .findFirst()
        .orElseThrow();
  }

  private HomeLayout home() {
    return new HomeLayout(victim.home());
  }

  private Path testnetPins() {
    return directory.resolve("genesis/pins.json");
  }

  private Path mainnetPins() {
    return directory.resolve("successor/pins.json");
  }
}

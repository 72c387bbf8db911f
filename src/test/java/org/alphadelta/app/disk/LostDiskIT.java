package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Runbook;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a validator, deletes its home, and types the commands of {@code
 * docs/runbooks/lost-disk.md}. Only the keys and the pin file survive. Where that stalls the chain,
 * it also types the runbook for a stall.
 */
@NotInMainnetBuild
@Simulated
class LostDiskIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final int INIT = 0;
  private static final int COPY = 1;
  private static final int RECOVER = 2;
  private static final int START = 3;
  private static final int RECOVER_WITH_RISK = 4;

  @TempDir private Path directory;
  private LiveNetwork network;
  private LiveMember lost;
  private LiveMember other;

  @AfterEach
  void end() {
    network.close();
  }

  @Test
  void oneOfFourSignsAgainAboveEverythingThatItMayHaveSigned() throws IOException {
    losesItsDisk(4);
    type(START, "", ExitCode.SAFETY_STOP);
    type(RECOVER, "--node http://127.0.0.1:1 --yes", ExitCode.DONE);
    signsAgain();
  }

  @Test
  void oneOfTwoIsToldThatNoPositionIsSafeAndContinuesWhenTheOperatorAcceptsThat()
      throws IOException {
    losesItsDisk(2);

    assertThat(type(RECOVER, "--yes", ExitCode.NO).err()).contains("--accept-double-signing");
    assertThat(SignStates.readAll(new HomeLayout(lost.home()))).isEmpty();
    await("the stall", () -> isStalled(other));
    List<String> stall = Runbook.named("stalled-chain").section("find-out-who-must-act").commands();
    assertThat(typeOnTheOther(stall.getFirst())).contains(ConditionCode.CHAIN_STALLED.label());
    stall.forEach(this::typeOnTheOther);
    type(RECOVER_WITH_RISK, "--yes", ExitCode.DONE);
    signsAgain();
    await("the end of the stall", () -> !isStalled(other));
    typeOnTheOther(stall.getLast());
  }

  /** The new chains need its vote, and their genesis lacks its attestation. */
  @Test
  @Tag("full")
  void aYesVoterThatLostItsDiskBeforeTheUpgradeRecoversOnTheNewChains() throws IOException {
    ChainTiming timing = new ChainTiming(100, 120);
    start(LiveNetwork.found(directory, 4, timing));
    List<LiveMember> departing = network.members().subList(0, 3);
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network,
            network.pair(),
            timing,
            departing,
            ChainTiming.running(100).inheritingOptions());
    upgrade.approve(departing);
    await("the last blocks", () -> lost.newestHeight() >= upgrade.activation() - 12);
    loseDisk();
    LiveMember moved = departing.getLast();
    await(
        "the new chains",
        () -> moved.ask("/network/genesis").toString().contains(upgrade.target().alpha().hex()));

    assertThat(type(RECOVER_WITH_RISK, "--yes", ExitCode.NO).err()).contains("new chains");
    type(RECOVER_WITH_RISK, "--yes --node http://127.0.0.1:" + moved.restPort(), ExitCode.DONE);
    network.start(
        lost,
        Map.of(
            "ADN_P2P_PEERS",
            "127.0.0.1:" + moved.p2pPort() + ",127.0.0.1:" + departing.get(1).p2pPort()));
    await(
        "the upgrade",
        () -> !network.isAlive(lost) || (moved.hasUpgraded() && signed(ChainKind.DELTA) > 1));
    assertThat(network.isAlive(lost)).as(network.logTail(lost)).isTrue();
    network.stop(List.of(lost));
    SoleValidator.command("journal", "verify", "--home", lost.home().toString());
  }

  private void losesItsDisk(int validators) throws IOException {
    start(LiveNetwork.found(directory, validators, 100));
    loseDisk();
  }

  private void start(LiveNetwork founded) {
    network = founded;
    lost = network.members().getFirst();
    other = network.members().getLast();

    network.members().forEach(network::start);
    await("both chains", () -> lost.status().isPresent() && signed(ChainKind.DELTA) >= 1);
  }

  private void loseDisk() throws IOException {
    Path backup = directory.resolve("backup");
    Directories.copy(lost.home().resolve("keys"), backup);
    network.kill(lost);
    Directories.delete(lost.home());

    String ports = "--p2p-host 127.0.0.1 --p2p-port " + lost.p2pPort();
    type(INIT, ports + " --rest-port " + lost.restPort(), ExitCode.DONE);
    assertThat(guide().get(COPY)).isEqualTo("cp -p backup/keys/* node1/keys/");
    type(RECOVER, "--yes", ExitCode.NO); // the new keys are not those of a validator
    try (Stream<Path> files = Files.list(backup)) {
      for (Path file : files.toList()) {
        Files.copy(
            file,
            lost.home().resolve("keys").resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private void signsAgain() throws IOException {
    assertThat(guide().get(START)).isEqualTo("adn start --home node1");
    network.start(lost);
    for (ChainKind kind : ChainKind.values()) {
      long from = other.height(kind);
      await(kind + " is signed again", () -> !network.isAlive(lost) || signed(kind) > from + 1);
      assertThat(network.isAlive(lost)).as(network.logTail(lost)).isTrue();
    }
    assertThat(other.status().orElseThrow().evidence()).isZero();
  }

  private static boolean isStalled(LiveMember member) {
    return member
        .ask("/v1/node/conditions")
        .orElseThrow()
        .findValuesAsString("code")
        .contains(ConditionCode.CHAIN_STALLED.label());
  }

  private String typeOnTheOther(String command) {
    String line =
        command
            .replace("node1", other.home().toString())
            .replace("10.0.0.2:4180", "127.0.0.1:" + other.restPort());
    Adn.Outcome outcome = Adn.run(Runbook.arguments(line));
    System.out.println("$ " + command + "\n" + outcome.out());
    assertThat(outcome.exitCode())
        .as(line + "\n" + outcome.err())
        .isEqualTo(command.startsWith("adn status") ? ExitCode.NO : ExitCode.DONE);
    return outcome.out();
  }

  private long signed(ChainKind kind) {
    return lost.status()
        .flatMap(status -> status.chain(kind))
        .map(ChainStatusJson::signedHeight)
        .orElse(0L);
  }

  private Adn.Outcome type(int command, String more, int exitCode) throws IOException {
    String line =
        (guide().get(command) + " " + more)
            .strip()
            .replace("node1", lost.home().toString())
            .replace("testnet", "devnet")
            .replace("pins.json", directory.resolve("genesis/pins.json").toString())
            .replace("10.0.0.2:4130", "127.0.0.1:" + other.p2pPort())
            .replace("10.0.0.2:4180", "127.0.0.1:" + other.restPort());
    Adn.Outcome outcome = Adn.run(line.substring("adn ".length()).split(" ", -1));
    assertThat(outcome.exitCode()).as(line + "\n" + outcome.err()).isEqualTo(exitCode);
    return outcome;
  }

  private static List<String> guide() throws IOException {
    return Files.readAllLines(Path.of("docs/runbooks/lost-disk.md")).stream()
        .filter(line -> line.matches(" {4,}(adn|cp) .*"))
        .map(String::strip)
        .toList();
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}

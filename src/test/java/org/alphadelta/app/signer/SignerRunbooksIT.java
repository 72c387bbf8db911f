package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One of two validators has a remote signer. The chains need its every vote. */
@NotInMainnetBuild
@Tag("full")
@Simulated
class SignerRunbooksIT {
  @TempDir private Path directory;
  private final Cli cli = new Cli();
  private LiveNetwork network;
  private LiveMember own;
  private LiveMember other;
  private SignerSetup signer;
  private String dialled = "";
  private Optional<Process> serving = Optional.empty();

  @AfterEach
  void end() {
    stopSigner();
    network.close();
  }

  @Test
  void theNodeIsRestoredAndRebuiltAndTheSignerIsRecovered() throws IOException {
    network = LiveNetwork.found(directory, 2, 100);
    own = network.members().getFirst();
    other = network.members().getLast();
    network.members().forEach(network::start);
    bothChainsGoOn();
    Rotations.rotate(own.home());
    bothChainsGoOn();
    moveToSigner();
    restoreNode();
    for (JsonNode key : signer.run("status").path("keys")) {
      rebuildNode(key.asString());
    }
    recoverSigner();
    bothChainsGoOn();
    rollSignerBack();
    bothChainsGoOn();
    assertThat(other.status().orElseThrow().evidence()).isZero();
  }

  @Test
  void aSignerThatIsLostDuringAnUpgradeStillClosesTheOldDelta() throws IOException {
    ChainTiming timing = new ChainTiming(1000, 60);
    network = LiveNetwork.found(directory, 2, timing);
    own = network.members().getFirst();
    other = network.members().getLast();
    network.members().forEach(network::start);
    bothChainsGoOn();
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, timing);
    ValidatorId validator = new ValidatorId(own.key());
    upgrade.approve(network.members());
    moveToSigner();
    stopSigner();
    Files.delete(
        new HomeLayout(signer.directory())
            .signState(network.pair().chain(ChainKind.DELTA), validator));
    startSigner();
    upgrade.activate();
    await("the new Alpha", () -> other.ask("/devnet/alpha/block/5?generation=1").isPresent());
    assertThat(signer.run("approvals").path("requests")).as("the Yes has moved along").isEmpty();
    assertThat(other.hasUpgraded()).isFalse();

    recoverSigner();
    await("the new Delta", () -> own.hasUpgraded() && other.hasUpgraded());
  }

  private void moveToSigner() throws IOException {
    network.stop(List.of(own));
    signer = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    signer.run("init", "--network", "devnet", "--from", own.home().toString(), "--yes");
    var followed =
        new FollowedCommittee(
            new FileDisk(),
            new HomeLayout(signer.directory()),
            network.pair().chain(ChainKind.ALPHA));
    assertThat(followed.read().isPresent()).isEqualTo(signer.run("status").path("keys").size() > 1);
    dialled = signer.configureNodeForSigner(own.home());
    startSigner();
    network.start(own);
    bothChainsGoOn();
  }

  private void restoreNode() throws IOException {
    Path backup = directory.resolve("backup");
    cli.type("backup create %s --home %s", backup, own.home()).exitsWith(0);
    bothChainsGoOn();
    network.kill(own);
    Path lost = Files.move(own.home(), directory.resolve("lost"));
    cli.type("backup restore %s --home %s", backup, own.home()).exitsWith(0);
    Directories.copy(lost.resolve("keys"), own.home().resolve("keys"));
    network.start(own);
    bothChainsGoOn();
  }

  private void rebuildNode(String key) throws IOException {
    network.kill(own);
    stopSigner();
    Directories.delete(own.home());
    cli.type(
            "init --home %s --network devnet --pins %s --peer %s --signer %s --validator-key %s --p2p-host 127.0.0.1 --p2p-port %s --rest-port %s",
            own.home(),
            pins(),
            "127.0.0.1:" + other.p2pPort(),
            signer.run("status").path("link_key").asString(),
            key,
            own.p2pPort(),
            own.restPort())
        .exitsWith(0);
    dialled = signer.configureNodeForSigner(own.home());
    startSigner();
    network.start(own);
    bothChainsGoOn();
    String listed = cli.type("keys list --home %s", own.home()).exitsWith(0).out();
    assertThat(signer.run("status").path("keys")).allMatch(one -> listed.contains(one.asString()));
    assertThat(listed).contains("it has credits");
  }

  private void recoverSigner() throws IOException {
    stopSigner();
    Path lost = Files.move(signer.directory(), directory.resolve("lost-signer"));
    Directories.copy(lost.resolve("keys"), signer.directory().resolve("keys"));
    Files.copy(lost.resolve("signer.conf"), signer.directory().resolve("signer.conf"));
    cli.type(
            "signer approve --genesis %s --home %s --yes",
            pins().resolveSibling("genesis.pair"), signer.directory())
        .exitsWith(ExitCode.SAFETY_STOP);
    recoverAfterRefusal();
  }

  /** The signer's machine returns from a snapshot, while its node keeps running. */
  private void rollSignerBack() throws IOException {
    stopSigner();
    Path snapshot = directory.resolve("snapshot");
    Directories.copy(signer.directory(), snapshot);
    startSigner();
    bothChainsGoOn();
    stopSigner();
    Directories.delete(signer.directory());
    Directories.copy(snapshot, signer.directory());
    recoverAfterRefusal();
  }

  private void recoverAfterRefusal() throws IOException {
    startSigner();
    await(
        "the signer's refusal",
        () -> own.ask("/v1/node/conditions").toString().contains("signer recover"));
    stopSigner();

    String recover =
        "signer recover --home %s --pins %s --yes --node http://127.0.0.1:" + other.restPort();
    cli.type(recover, signer.directory(), pins()).exitsWith(ExitCode.NO);
    cli.type(recover + " --accept-double-signing", signer.directory(), pins()).exitsWith(0);
    startSigner();
  }

  private Path pins() {
    return directory.resolve("genesis/pins.json");
  }

  private void startSigner() {
    serving =
        Optional.of(
            Launch.start(
                Launch.ofBuiltJar().adn(signer.command("serve", "--node", dialled), false),
                Map.of(),
                directory.resolve("signer.log")));
  }

  private void stopSigner() {
    serving.ifPresent(process -> process.destroyForcibly().onExit().join());
  }

  private void bothChainsGoOn() throws IOException {
    for (ChainKind kind : ChainKind.values()) {
      long from = other.height(kind);
      await(kind + " above " + from, () -> other.height(kind) > from + 2);
    }
  }

  private void await(String what, BooleanSupplier condition) throws IOException {
    assertThat(Waiting.until(Duration.ofSeconds(60), condition))
        .as("%s%n%s", what, Files.readString(network.log(own)))
        .isTrue();
  }
}

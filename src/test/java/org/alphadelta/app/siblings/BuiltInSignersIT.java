package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedEtcd;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.ClusterCalls;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator runs two machines with built-in signers and one etcd, and types no approval. */
@Simulated
class BuiltInSignersIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 40);

  @TempDir private Path directory;
  private Terminal cli;
  private LiveNetwork network;
  private SimulatedEtcd etcd;
  private List<LiveMember> others;
  private LiveMember first;
  private LiveMember second;

  @Test
  void aCommandIsTheApprovalAndBindsBothMachines() throws IOException {
    start(4);
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, network.members(), TIMING.inheritingOptions());
    upgrade.vote(first, "no");
    upgrade.approve(others);
    await("the split", () -> second.newestHeight() > upgrade.activation() + 3);
    assertThat(second.hasUpgraded()).isFalse();

    assertExit(ExitCode.DONE, second, "upgrade follow --yes");
    await("the sibling's upgrade", first::hasUpgraded);
    assertThat(assertExit(ExitCode.DONE, first, "signer approvals -o json").out())
        .doesNotContain("\"id\"");
  }

  @Test
  void theMachineThatStaysNeedsNoEtcdAndNoOtherCanSignAgain() throws IOException {
    start(2);
    Path saved = directory.resolve("saved");
    network.stop(List.of(first));
    Directories.copy(first.home(), saved);
    assertExit(ExitCode.DONE, first, "cluster leave --yes");
    await("the refusal", () -> has(second, ConditionCode.SIGNER_REFUSES));
    network.stop(List.of(second));

    assertExit(ExitCode.NO, second, "cluster leave --yes");
    assertExit(ExitCode.NO, second, "signer recover --accept-double-signing --yes");
    assertExit(ExitCode.NO, second, "signer stop --yes --out %s", directory.resolve("report"));
    assertThat(cli.type("cluster leave --yes --home %s", saved).exitCode()).isEqualTo(ExitCode.NO);

    etcd.kill(0);
    network.start(first);
    awaitBlocks();
  }

  @Test
  void aStateInFilesServesNoCluster() throws IOException {
    start(2);
    network.stop(List.of(first));
    assertExit(ExitCode.DONE, first, "signer leave --yes");
    assertExit(ExitCode.USAGE, first, "start --check");
    assertExit(ExitCode.USAGE, first, "start");
  }

  @Test
  void aCopyFromBeforeTheClusterCannotOverwriteItsState() throws IOException {
    start(2);
    Terminal.Outcome refused =
        cli.type(
            "cluster init --machine m1 --listen 127.0.0.1:1 --etcd %s --home %s",
            directory.resolve("etcd"), directory.resolve("before"));
    assertThat(refused.exitCode()).isEqualTo(ExitCode.NO);
    assertThat(directory.resolve("before/signer")).doesNotExist();
  }

  @Test
  void withoutEtcdOnlyTheSigningStops() throws IOException {
    start(4);
    etcd.kill(0);
    network.kill(first);
    network.start(first);
    await("the condition", () -> has(first, ConditionCode.ETCD_AWAY));
    long height = others.getFirst().newestHeight();
    await("blocks at the machine", () -> first.newestHeight() > height + 3);
    assertExit(ExitCode.NOT_READY, first, "signer status");
    assertExit(ExitCode.NO, first, "cluster status");

    etcd.start(0);
    network.stop(List.of(second, others.getLast()));
    awaitBlocks();
  }

  @Test
  void aMachineThatIsCutOffFromEtcdSpeaksOnlyForItself() throws IOException {
    start(2);
    network.stop(List.of(second));
    URI nowhere = URI.create("https://127.0.0.1:1");
    SimulatedEtcd unreachable = new SimulatedEtcd(1, (name, value) -> {});
    ClusterCalls.serveEtcd(nowhere, unreachable);
    unreachable.kill(0);
    Files.writeString(second.home().resolve("signer/keys/etcd/endpoints"), nowhere + "\n");
    network.start(second);

    await("the condition", () -> has(second, ConditionCode.ETCD_AWAY));
    await("the warning", () -> has(first, ConditionCode.REDUNDANCY_LOST));
    awaitBlocks();
    assertThat(has(second, ConditionCode.NOT_SIGNING)).isFalse();
    assertExit(ExitCode.DONE, first, "status");
  }

  @Test
  void theFinalStopAtOneMachineStopsTheOther() throws IOException {
    start(2);
    network.stop(List.of(first));
    assertExit(ExitCode.DONE, first, "signer stop --yes --out %s", directory.resolve("report"));
    await("the other's stop", () -> has(second, ConditionCode.CHAIN_BARRED));

    network.stop(List.of(second));
    etcd.wipe();
    assertExit(ExitCode.NO, second, "signer recover --accept-double-signing --yes");
  }

  private void start(int validators) throws IOException {
    cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    network =
        LiveNetwork.found(
            directory, NetworkId.DEVNET, validators, List.of(), TIMING.options(NetworkId.DEVNET));
    others = network.members().subList(0, validators - 1);
    first = network.members().getLast();
    Directories.copy(first.home(), directory.resolve("before"));

    Path folder = directory.resolve("etcd");
    assertThat(cli.type("cluster etcd --out %s e1=127.0.0.1", folder).exitCode()).isZero();
    etcd = new SimulatedEtcd(1, (name, value) -> {});
    ClusterCalls.serveEtcd(EtcdAccess.read(folder).endpoints().getFirst(), etcd);
    String listen = "127.0.0.1:" + Ports.free(1, first.p2pPort()).getFirst();
    LiveCluster.run(first, "init --machine m1 --listen %s --etcd %s", listen, folder);
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    LiveCluster.add(machines, "m2");
    second = machines.getLast();

    others.forEach(network::start);
    machines.forEach(network::start);
    machines.forEach(one -> await("Delta", () -> one.height(ChainKind.DELTA) > 0));
  }

  private Terminal.Outcome assertExit(int code, LiveMember at, String line, Object... values) {
    Terminal.Outcome outcome = cli.type("%s --home %s", Terminal.words(line, values), at.home());
    assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(code);
    return outcome;
  }

  private void awaitBlocks() {
    long height = others.getFirst().newestHeight();
    await("blocks", () -> others.getFirst().newestHeight() > height + 3);
  }

  private static boolean has(LiveMember at, ConditionCode code) {
    return at.status().stream()
        .flatMap(status -> status.conditions().stream())
        .anyMatch(one -> one.code().equals(code.label()));
  }
}

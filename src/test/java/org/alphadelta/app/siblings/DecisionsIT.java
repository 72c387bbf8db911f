package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every machine follows what its validator has decided, wherever that was typed. */
@NotInMainnetBuild
@Simulated
class DecisionsIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 40);

  @TempDir private Path directory;
  private Terminal cli;
  private LiveNetwork network;
  private LiveCluster cluster;
  private List<LiveMember> others;
  private LiveMember first;
  private LiveMember second;
  private ProposedUpgrade upgrade;

  @Test
  void allMachinesReachMainnetAlthoughOnlyOneSawTheUpgrade() throws IOException {
    start(NetworkId.TESTNET, 2, 3);
    LiveMember late = cluster.machine(2);
    network.kill(late);
    Map<String, Object> order = AdminOrders.next("delta", others.getFirst().key().hex(), 1);
    assertThatThrownBy(() -> pay(first, order));
    approveTheRequest();
    pay(first, order);
    propose();
    upgrade.vote(first, "yes");
    network.kill(first);
    approveTheRequest();
    upgrade.approve(others);
    await("the journaled Yes", () -> second.has("governor", "vote-cast"));
    assertThat(vote(second, "no").exitCode()).isEqualTo(ExitCode.NO);
    others.forEach(this::handOver);
    handOver(second);
    awaitTargetBlocks(second);

    wipe(first);
    LiveMember previous = second;
    for (LiveMember machine : List.of(late, first)) {
      network.start(machine);
      handOver(machine);
      awaitTargetBlocks(machine);
      for (LiveMember asked : List.of(previous, machine)) {
        assertThatThrownBy(() -> pay(asked, order)).hasMessageContaining("nonce-used");
      }
      network.stop(List.of(previous));
      awaitTargetBlocks(machine); // the chain needs this validator
      previous = machine;
    }
    assertJournalsVerifyAndNothingIsRequested(cli.withBuildFor(NetworkId.MAINNET));
  }

  @Test
  void aLaterNoHoldsAndOneMachineFollowsForAll() throws IOException {
    start(NetworkId.DEVNET, 4, 2);
    propose();
    upgrade.vote(first, "yes");
    network.kill(first);
    vote(second, "no");
    approveTheRequest();
    upgrade.vote(second, "no");
    network.start(first);
    await("the counted No", () -> first.has("governor", "vote-recorded"));

    upgrade.vote(first, "yes");
    upgrade.vote(second, "no");
    assertThat(requests()).as("a repeated No revokes a Yes too").isEmpty();

    upgrade.approve(others);
    await("the split", () -> first.newestHeight() > upgrade.activation() + 3);
    assertThat(cli.type("upgrade status --watch --home %s", second.home()).complaint())
        .contains("adn upgrade follow");
    cli.type("upgrade follow --yes --timeout 3s --home %s", first.home());
    network.kill(first);
    approveTheRequest();
    awaitTargetBlocks(second);
    network.start(first);
    awaitTargetBlocks(first);
    assertJournalsVerifyAndNothingIsRequested(cli);
  }

  @Test
  @Tag("full")
  void aRotationAndAYesOnAChangeOutliveTheirMachine() throws IOException {
    start(NetworkId.DEVNET, 3, 2);
    cluster.signer().run("add-key");
    long added = first.newestHeight();
    await("the signer's new key", () -> first.newestHeight() > added + 3);
    cli.type("validator rotate-key --yes --home %s", first.home());
    approveTheRequest();
    network.kill(second);
    cli.adn("validator rotate-key --yes --wait --home %s", first.home());
    network.start(second);

    String change =
        OperatorCommands.json(
                Terminal.words(
                    "proposal remove-validator %s --home %s",
                    others.getLast().key().hex(), others.getFirst().home()))
            .findPath("change_id")
            .asString();
    long proposed = first.newestHeight();
    await("the change", () -> second.newestHeight() > proposed + 2);
    cli.adn("proposal vote %s yes --yes --home %s", change, first.home());
    network.kill(first);
    approveTheRequest();
    others.forEach(one -> cli.adn("proposal vote %s yes --yes --home %s", change, one.home()));
    await(
        "both changes",
        () ->
            second
                    .events("validators")
                    .filter(event -> event.manifest().contains("change-effective"))
                    .count()
                == 2);
  }

  @Test
  void aWithdrawalRevokesAnUnsignedYesAndMayFollowASignedOne() throws IOException {
    start(NetworkId.DEVNET, 2, 2);
    String change = proposeChange();
    cli.adn("proposal vote %s yes --yes --home %s", change, first.home());
    String yes = requests().getFirst();
    cli.type("proposal vote %s no --yes --home %s", change, second.home());
    assertThat(requests()).doesNotContain(yes);

    cluster.signer().run("withdraw", requests().getFirst());
    cli.adn("proposal vote %s yes --yes --home %s", change, first.home());
    approveTheRequest();
    await("the Yes", () -> second.has("validators", "ballot-counted"));
    cli.type("proposal vote %s no --yes --home %s", change, second.home());
    approveTheRequest();
    cli.adn("proposal vote %s no --yes --home %s", change, second.home());
    await("the withdrawal", () -> first.has("validators", "change-closed"));
  }

  @Test
  void theRevokedYesInAnOldCopyOfTheSignerEndsWithItsSuspension() throws IOException {
    start(NetworkId.DEVNET, 4, 2);
    propose();
    Path home = directory.resolve(first.name() + "-signer");
    Path saved = directory.resolve("saved");
    assertThat(vote(first, "yes").out()).contains("adn signer approve").doesNotContain("try again");
    approveTheRequest();
    Directories.copy(home, saved);
    vote(second, "no");
    approveTheRequest();
    upgrade.vote(second, "no");
    await("the counted No", () -> first.has("governor", "vote-recorded"));

    network.kill(LiveMember.of(first.name() + "-signer", home, 1, 2, first.address()));
    Directories.delete(home);
    Directories.copy(saved, home);
    cluster.startSigner();
    await(
        "the suspension",
        () -> cli.type("signer log --home %s", home).out().contains("signer-state-behind"));

    assertThat(vote(first, "yes").exitCode()).isEqualTo(ExitCode.NO);
    assertThat(cluster.signer().run("approvals").findValuesAsString("id")).isEmpty();
  }

  private static void pay(LiveMember machine, Map<String, Object> order) {
    machine.adminClient().post("/v1/admin/transfers", order);
  }

  private String proposeChange() {
    String command = "proposal remove-validator %s --home %s";
    String key = others.getLast().key().hex();
    cli.type(command, key, first.home());
    approveTheRequest();
    String change = cli.adn(command, key, first.home()).findPath("change_id").asString();
    awaitBlocks(second);
    return change;
  }

  private void awaitBlocks(LiveMember machine) {
    long before = others.getFirst().newestHeight();
    await("blocks at " + machine.name(), () -> machine.newestHeight() > before + 2);
  }

  private void start(NetworkId id, int validators, int machines) throws IOException {
    cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    network = LiveNetwork.found(directory, id, validators, List.of(), TIMING.options(id));
    cluster = LiveCluster.form(network, network.members().getLast(), machines);
    others = network.members().subList(0, validators - 1);
    first = cluster.machine(0);
    second = cluster.machine(1);
    others.forEach(network::start);
    cluster.machines().forEach(network::start);
    cluster.machines().forEach(one -> await("Delta", () -> one.height(ChainKind.DELTA) > 0));
  }

  private void propose() {
    upgrade =
        ProposedUpgrade.submit(
            network, network.pair(), TIMING, network.members(), TIMING.inheritingOptions());
  }

  private Terminal.Outcome vote(LiveMember machine, String ballot) {
    upgrade.awaitRebuild(machine);
    return cli.type(
        "proposal vote %s %s --yes --home %s",
        upgrade.id(), ballot.equals("yes") ? List.of(ballot, "--force") : ballot, machine.home());
  }

  private List<String> requests() {
    return cluster.signer().run("approvals").path("requests").findValuesAsString("id");
  }

  private void approveTheRequest() {
    assertThat(requests()).hasSize(1);
    cluster.signer().run("approve", requests().getFirst(), "--yes");
  }

  private static void wipe(LiveMember machine) throws IOException {
    try (Stream<Path> entries = Files.list(machine.home())) {
      entries
          .filter(one -> !one.endsWith("config") && !one.endsWith("keys"))
          .forEach(Directories::delete);
    }
  }

  private void handOver(LiveMember member) {
    await("the exit of " + member.name(), () -> !network.isAlive(member));
    assertThat(network.exitCode(member))
        .as(network.describeExit(member))
        .contains(ExitCode.OTHER_BUILD);
    network.start(
        member.name(),
        new OtherBuilds(Path.of("adn"), "")
            .mainnetCommand("start", "--home", member.home().toString()));
  }

  private void awaitTargetBlocks(LiveMember machine) {
    await(
        "the target chains at " + machine.name(),
        () -> {
          assertThat(network.isAlive(machine)).as(() -> network.describeExit(machine)).isTrue();
          return machine
              .status()
              .flatMap(status -> status.pair())
              .filter(pair -> pair.id().equals(upgrade.target()))
              .isPresent();
        });
    long before = others.getFirst().height(ChainKind.DELTA);
    await("blocks at " + machine.name(), () -> machine.height(ChainKind.DELTA) > before + 2);
  }

  private void assertJournalsVerifyAndNothingIsRequested(Terminal build) {
    assertThat(requests()).isEmpty();
    network.stop(cluster.machines());
    for (LiveMember machine : cluster.machines()) {
      Terminal.Outcome verified = build.type("journal verify --home %s", machine.home());
      assertThat(verified.exitCode()).as(verified.toString()).isZero();
    }
  }
}

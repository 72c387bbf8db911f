package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of four validators has not voted Yes, and follows
 * docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.
 */
@NotInMainnetBuild
@Simulated
class LeftBehindIT {
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;
  private static final ChainTiming RUNNING = new ChainTiming(500, 20);

  @TempDir private Path directory;

  @Test
  void theNoVoterStepsInForAYesVoterThatHasDied() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, TIMING)) {
      network.members().forEach(network::start);
      LiveMember dead = network.proposer(0);
      LiveMember moved = network.proposer(1);
      LiveMember stayed = network.proposer(3);
      ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, TIMING);
      upgrade.vote(stayed, "no");
      upgrade.approve(List.of(dead, moved, network.proposer(2)));
      assertThat(follow(stayed, "--yes")).isEqualTo(ExitCode.NO);
      upgrade.holdBeforeActivation(dead);
      network.kill(dead);
      upgrade.activate();
      await("the notice", () -> has(stayed, ConditionCode.STAYING_BEHIND));
      assertThat(Adn.run("upgrade", "status", "--home", stayed.home().toString()).err())
          .contains("adn upgrade follow");
      await("the new Alpha", () -> moved.upgradeStep().equals("alpha-started"));
      // The journal has that step before the chain is open.
      await("its opening", () -> moved.ask("/network/alpha/height/latest").isPresent());
      assertThat(follow(stayed)).isEqualTo(ExitCode.NOT_CONFIRMED);
      assertThat(stayed.has("succession", "activated")).isFalse();
      Path pins = directory.resolve("new-pins.json");
      ProposedUpgrade.adn(
          "genesis",
          "pin",
          pins,
          "--node",
          moved.node(),
          "--pins",
          new HomeLayout(stayed.home()).pins());

      assertThat(follow(stayed, "--yes", "--node", moved.node().toString())).isZero();

      await("the end of the upgrade", () -> moved.hasUpgraded() && stayed.hasUpgraded());
      network.kill(stayed);
      assertThat(follow(stayed, "--yes")).isEqualTo(ExitCode.UNREACHABLE);
      long stalled = moved.newestHeight();
      network.start(stayed);
      await("its votes", () -> moved.newestHeight() > stalled + 3);
      assertThat(follow(stayed)).isZero();
      assertThat(has(stayed, ConditionCode.STAYING_BEHIND)).isFalse();
      assertThat(stayed.status().orElseThrow().chains())
          .filteredOn(chain -> chain.generation() == 0)
          .allMatch(chain -> chain.activity().equals("archived"));
      assertSound(network, stayed);
      assumeTrue(SecondVerifier.isPresent(), "no python3");
      assertThat(SecondVerifier.second(stayed.home()).verdict()).isEqualTo("ok");
    }
  }

  @Test
  @Tag("full")
  void aValidatorThatSleptThroughTwoUpgradesFollowsBoth() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, RUNNING)) {
      network.members().forEach(network::start);
      List<LiveMember> others = network.members().subList(0, 3);
      LiveMember slept = network.members().getLast();
      await("its start", () -> slept.height(ChainKind.ALPHA) >= 0);
      network.kill(slept);
      GenesisPairId pair = network.pair();
      for (int i = 0; i < 2; i++) {
        ProposedUpgrade upgrade =
            ProposedUpgrade.submit(
                network, pair, RUNNING, network.members(), RUNNING.inheritingOptions());
        upgrade.approve(others);
        upgrade.activate();
        pair = upgrade.target();
        PairJson next = PairJson.of(pair);
        await(
            "the new chains",
            () ->
                others.stream()
                    .allMatch(
                        one -> one.status().flatMap(StatusJson::pair).equals(Optional.of(next))));
      }
      network.start(slept);
      await("its start", () -> slept.height(ChainKind.ALPHA) >= 0);

      assertThat(follow(slept, "--yes", "--node", others.getFirst().node().toString())).isZero();

      network.kill(others.getLast());
      long stalled = others.getFirst().newestHeight();
      await("its votes", () -> others.getFirst().newestHeight() > stalled + 3);
      assertSound(network, slept);
    }
  }

  /** The new chains list their accounts, so only a snapshot replaces their first blocks. */
  @Test
  @Tag("full")
  void aValidatorWhosePeersHavePrunedFollowsOnTheCertificate() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, RUNNING)) {
      network.members().forEach(network::start);
      List<LiveMember> others = network.members().subList(0, 3);
      LiveMember slept = network.members().getLast();
      await("its start", () -> slept.height(ChainKind.ALPHA) >= 0);
      network.kill(slept);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network,
              network.pair(),
              RUNNING,
              network.members(),
              RUNNING.options(NetworkId.DEVNET));
      upgrade.approve(others);
      upgrade.activate();
      others.forEach(one -> await("new blocks", () -> one.hasUpgraded() && one.newestHeight() > 5));
      network.stop(others);
      others.forEach(one -> InheritedAccountsIT.prune(one, network.pair()));
      others.forEach(one -> InheritedAccountsIT.prune(one, upgrade.target()));
      others.forEach(one -> network.start(one, InheritedAccountsIT.PRUNING));
      await("a snapshot", () -> others.stream().allMatch(one -> one.newestHeight() > 30));
      network.start(slept, InheritedAccountsIT.PRUNING);
      await("the notice", () -> has(slept, ConditionCode.LEFT_BEHIND));

      assertThat(follow(slept, "--yes")).isZero();

      // Nothing proves to this node that the old Delta has closed.
      await("the new Delta", () -> slept.upgradeStep().equals("completed"));
      network.kill(others.getLast());
      long stalled = slept.newestHeight();
      await("its votes", () -> slept.newestHeight() > stalled + 3);
      assertSound(network, slept);
    }
  }

  private static int follow(LiveMember node, String... options) {
    String[] command = {"upgrade", "follow", "--home", node.home().toString()};
    Adn.Outcome outcome = Adn.run(ObjectArrays.concat(command, options, String.class));
    return outcome.exitCode();
  }

  private static void assertSound(LiveNetwork network, LiveMember follower) {
    assertThat(network.members().stream().flatMap(one -> one.status().stream()))
        .allMatch(status -> status.evidence() == 0);
    network.stop(List.of(follower));
    ProposedUpgrade.adn("journal", "verify", "--home", follower.home());
  }

  private static boolean has(LiveMember node, ConditionCode code) {
    return node.status().stream()
        .flatMap(status -> status.conditions().stream())
        .anyMatch(one -> one.code().equals(code.label()));
  }
}

package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two validators approve an upgrade whose target committee contains only one of them. The other
 * must keep following the chains.
 */
@NotInMainnetBuild
@Simulated
class AfterAnUpgradeIT {
  private static final ChainTiming TIMING = ChainTiming.ON_DEMAND;
  private static final List<String> RUNNING = ChainTiming.running(50).options(NetworkId.DEVNET);

  @TempDir private Path directory;

  @Test
  void whoWasLeftOutByItsOwnYesFollowsTheNextUpgradeAndBothUpgradesStayKnown() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember governor = network.members().getFirst();
      LiveMember leftOut = network.members().getLast();
      network.members().forEach(network::start);
      ProposedUpgrade first =
          ProposedUpgrade.submit(
              network, network.pair(), TIMING, List.of(governor), withAccounts(governor));
      first.vote(leftOut, "yes");
      first.approve(List.of(governor));
      awaitVotes(governor, first);
      first.activate();
      network.members().forEach(member -> await("first upgrade", member::hasUpgraded));
      ProposedUpgrade second =
          ProposedUpgrade.submit(network, first.target(), TIMING, List.of(governor), RUNNING);
      second.approve(List.of(governor));
      second.activate();

      await("second generation", () -> keepsUp(leftOut, 2, 0));
      network.kill(leftOut);
      long height = governor.newestHeight();
      network.start(leftOut);
      await("second generation after a restart", () -> keepsUp(leftOut, 2, height));

      assertThat(governor.ask("/v1/upgrades").orElseThrow().findValuesAsString("proposal_id"))
          .containsExactly(second.id(), first.id());
      assertThat(governor.ask("/v1/upgrades/" + first.id()).orElseThrow().path("step").asString())
          .isEqualTo("completed");
      network.stop(List.of(leftOut));
      OperatorCommands.run(List.of("journal", "verify", "--home", leftOut.home().toString()));
    }
  }

  @Test
  @Tag("full")
  void whoHasUpgradedAndIsTooFarBehindBeginsAgainWithASnapshot() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember governor = network.members().getFirst();
      LiveMember behind = network.members().getLast();
      Map<String, String> fewBlocks =
          Map.of("ADN_LEDGER_KEEP_BLOCKS", "200", "ADN_STATE_SNAPSHOT_HEIGHTS", "10");
      network.members().forEach(member -> network.start(member, fewBlocks));
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(network, network.pair(), TIMING, List.of(governor), RUNNING);
      upgrade.vote(behind, "yes");
      upgrade.approve(List.of(governor));
      awaitVotes(governor, upgrade);
      upgrade.activate();
      network.members().forEach(member -> await("upgrade", member::hasUpgraded));
      network.stop(List.of(behind));
      // Blocks are pruned a segment at a time, and so later than the setting says.
      await(
          "deleted blocks",
          () -> keepsUp(governor, 1, 210) && governor.ask("/network/alpha/block/1").isEmpty());

      for (ChainKind kind : ChainKind.values()) {
        Directories.delete(new HomeLayout(behind.home()).chain(upgrade.target(), kind));
      }
      network.start(behind, fewBlocks);

      await("blocks after a snapshot", () -> keepsUp(behind, 1, 210));
      assertThat(governor.ask("/network/alpha/block/" + governor.newestHeight())).isPresent();
      assertThat(governor.ask("/network/alpha/block/1")).isEmpty();
    }
  }

  /**
   * Returns genesis options for accounts that are stored outside the genesis. The other validator
   * must fetch them before it votes Yes.
   */
  private List<String> withAccounts(LiveMember owner) throws IOException {
    Path file = Files.writeString(directory.resolve("accounts"), owner.address() + "=1000");
    return Stream.concat(
            TIMING.options(NetworkId.DEVNET).stream(), Stream.of("--accounts", file.toString()))
        .toList();
  }

  /**
   * Waits until the votes are counted. The tally does not list a voter outside the target committee
   * as committed.
   */
  private static void awaitVotes(LiveMember member, ProposedUpgrade upgrade) {
    String tally = "/v1/proposals/" + upgrade.id() + "/tally";
    await("both votes", () -> member.node().get(tally).at("/governors/yes").asInt() == 2);
  }

  private static boolean keepsUp(LiveMember member, int generation, long height) {
    return member.status().filter(status -> status.generation() == generation).isPresent()
        && member.newestHeight() > height;
  }
}

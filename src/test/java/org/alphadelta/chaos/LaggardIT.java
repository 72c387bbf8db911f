package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Kills one of four validators after its Yes vote, and restarts it once the others have switched to
 * the target chains.
 */
@NotInMainnetBuild
@Simulated
class LaggardIT {
  /**
   * Short consensus timeouts, because the stopped validator is the proposer of every fourth block.
   */
  private static final Map<String, String> IMPATIENT =
      Map.of("ADN_CONSENSUS_PROPOSE_TIMEOUT", "50ms", "ADN_CONSENSUS_PRECOMMIT_TIMEOUT", "10ms");

  @TempDir private Path directory;

  @Test
  void aYesVoterThatLagsGetsHAndDFromPeersThatHaveSwappedAndFollowsThem() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND);
    LiveMember laggard = network.proposer(0);
    LiveMember peer = network.proposer(1);
    network.members().forEach(network::start);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
    upgrade.approve(network.members());
    upgrade.holdBeforeActivation(laggard);

    network.kill(laggard);
    upgrade.activate();
    await("upgrade of the others", peer::hasUpgraded);
    network.kill(network.proposer(2)); // now there is no quorum without the laggard
    long stalled = peer.newestHeight();
    network.start(laggard);

    await("upgrade of the laggard", laggard::hasUpgraded);
    await("its signatures", () -> peer.newestHeight() > stalled + 3);
    assertThat(peer.status().orElseThrow().evidence()).isZero();
  }

  /**
   * This chain must run by itself, because the others would wait a day for the laggard to propose.
   */
  @Test
  @Tag("full")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void aYesVoter500BlocksBehindGetsHAndDFromPeersThatHaveSwappedAndFollowsThem()
      throws IOException {
    ChainTiming timing = new ChainTiming(500, 520);
    try (LiveNetwork network = LiveNetwork.found(directory, 4, timing)) {
      LiveMember laggard = network.proposer(0);
      List<LiveMember> others =
          network.members().stream().filter(member -> !member.equals(laggard)).toList();
      network.members().forEach(member -> network.start(member, IMPATIENT));
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, timing);
      upgrade.approve(network.members());
      LiveMember second = network.members().get(1);
      ProposedUpgrade.propose(network, second, 2 * upgrade.activation());
      await(
          "second proposal",
          () -> second.node().get("/v1/proposals").path("proposals").size() == 2);
      await("preflight", () -> laggard.upgradeStep().equals("preflighted"));
      assertThat(upgrade.activation() - laggard.height(ChainKind.ALPHA)).isGreaterThan(500);
      network.kill(laggard);
      upgrade.activate();
      awaitProgress(others.getFirst(), upgrade.activation());
      others.forEach(other -> await("upgrade", other::hasUpgraded));
      others.forEach(other -> everyOtherProposalHasLapsed(other, upgrade));

      List<Bytes> blocks = UpgradePart.sourceBlocks(network, laggard);

      aValidatorBlockedAfterTheClosingBlockDialsForItsMissingFiles(network, laggard, others);

      await("upgrade of the laggard", laggard::hasUpgraded);
      UpgradePart.assertRuns(laggard, upgrade.target());
      // The two others have no quorum unless the laggard signs.
      await("answer", () -> others.getFirst().newestHeight() > 0);
      long later = others.getFirst().newestHeight() + 3;
      await("signature of the laggard", () -> laggard.newestHeight() >= later);
      assertThat(others.getFirst().status().orElseThrow().evidence()).isZero();
      UpgradePart.assertSoundDisk(network, laggard, blocks);
    }
  }

  /** Waits in stages, so that the time limit applies to a stall and not to the whole distance. */
  private static void awaitProgress(LiveMember member, long activation) {
    for (long height = 50; height < activation; height += 50) {
      long stage = height;
      await(
          "height " + stage, () -> member.hasUpgraded() || member.height(ChainKind.ALPHA) >= stage);
    }
  }

  private static void everyOtherProposalHasLapsed(LiveMember member, ProposedUpgrade approved) {
    JsonNode proposals = member.ask("/v1/proposals?generation=0").orElseThrow().path("proposals");
    assertThat(proposals)
        .hasSize(2)
        .allSatisfy(
            one ->
                assertThat(one.path("status").asString())
                    .isEqualTo(
                        one.path("proposal_id").asString().equals(approved.id())
                            ? "approved"
                            : "lapsed"));
  }

  /**
   * Checks that a validator whose upgrade is blocked after the source chains have closed dials its
   * peers for missing parameter files. Its old connections are gone, and the peers dial only for
   * the target chains.
   */
  private void aValidatorBlockedAfterTheClosingBlockDialsForItsMissingFiles(
      LiveNetwork network, LiveMember laggard, List<LiveMember> others) {
    AtomicBoolean isFull = new AtomicBoolean(true);
    FaultyNode.start(
        network,
        laggard,
        (operation, path) -> {
          if (isFull.get() && operation.equals("create") && path.endsWith("chains/current.new")) {
            throw new DiskFailure(operation, path, "No space left on device");
          }
        });
    await(
        "blocked upgrade after D",
        () ->
            laggard.upgradeStep().equals("blocked") && laggard.has("succession", "source-closed"));
    others.forEach(network::kill);
    Directories.delete(new HomeLayout(laggard.home()).parameters());
    ProposedUpgrade.adn("upgrade", "retry", "--home", laggard.home());
    await("lack of parameters", () -> laggard.status().toString().contains("parameters-missing"));
    isFull.set(false);
    others.subList(0, 2).forEach(network::start);
  }
}

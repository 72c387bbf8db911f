package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.upgrade.FaultPoint;
import org.alphadelta.chaos.upgrade.FaultyNode;
import org.alphadelta.chaos.upgrade.InjectedFault;
import org.alphadelta.chaos.upgrade.UpgradeGoal;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.VictimHome;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Of four real validators that voted Yes, one is killed long before the activation height. */
@NotInMainnetBuild
@Isolated
class LaggardIT {
  private static final int BEHIND = 500;

  /** Blocks for the proposal to be included and for the laggard to vote, at most. */
  private static final int MARGIN = 120;

  private static final List<String> NUMBERS = ProposedUpgrade.numbers(1, BEHIND, 6);

  /** Every fourth block is the turn of the absent one. */
  private static final Map<String, String> IMPATIENT =
      Map.of("ADN_CONSENSUS_PROPOSE_TIMEOUT", "50ms", "ADN_CONSENSUS_PRECOMMIT_TIMEOUT", "10ms");

  @TempDir private Path directory;

  @Test
  void aYesVoter500BlocksBehindGetsHAndDFromPeersThatHaveSwappedAndFollowsThem()
      throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, List.of(), NUMBERS)) {
      LiveMember laggard = network.members().getLast();
      List<LiveMember> others = network.members().subList(0, 3);
      // Three run at a time: blocks are slow while the patient laggard is one of them.
      others.subList(0, 2).forEach(member -> network.start(member, IMPATIENT));
      network.start(laggard);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(network, BEHIND + MARGIN, ProposedUpgrade.numbers(200, BEHIND, 6));
      upgrade.approve(laggard);
      ProposedUpgrade.await("preflight", () -> laggard.upgradeStep().equals("preflighted"));
      network.kill(laggard);
      assertThat(upgrade.activation() - others.getFirst().height(ChainKind.ALPHA))
          .isGreaterThan(BEHIND);
      network.start(others.getLast(), IMPATIENT);
      others.forEach(upgrade::approve);
      ProposedUpgrade.propose(
          network, others.get(1), others.get(1).height(ChainKind.ALPHA) + 2 * BEHIND);
      others.forEach(other -> ProposedUpgrade.await("upgrade", other::hasUpgraded));
      others.forEach(other -> everyOtherProposalHasLapsed(other, upgrade));
      UpgradeGoal goal =
          new UpgradeGoal(laggard, network.pair(), upgrade.target(), directory.resolve("scratch"));

      whoIsBlockedAfterDDialsForTheFilesThatItLacks(network, laggard, others);

      ProposedUpgrade.await("upgrade of the laggard", goal::isReached);
      assertThat(goal.wrong()).isEmpty();
      // The two others have no quorum unless the laggard signs.
      ProposedUpgrade.await("answer", () -> others.getFirst().newestHeight() > 0);
      long later = others.getFirst().newestHeight() + 3;
      ProposedUpgrade.await("signature of the laggard", () -> laggard.newestHeight() >= later);
      assertThat(others.getFirst().status().orElseThrow().path("evidence").asInt(-1)).isZero();
      network.members().forEach(network::kill);
      assertThat(goal.wrongOnDisk()).isEmpty();
    }
  }

  private static void everyOtherProposalHasLapsed(LiveMember member, ProposedUpgrade approved) {
    JsonNode proposals = member.ask("/v1/proposals?generation=0").orElseThrow().path("proposals");
    assertThat(proposals)
        .hasSize(2)
        .allSatisfy(
            one ->
                assertThat(one.path("status").asText())
                    .isEqualTo(
                        one.path("proposal_id").asText().equals(approved.id())
                            ? "approved"
                            : "lapsed"));
  }

  /**
   * No connection outlives the end of its old chains, and the others dial for the new ones only.
   */
  private void whoIsBlockedAfterDDialsForTheFilesThatItLacks(
      LiveNetwork network, LiveMember laggard, List<LiveMember> others) throws IOException {
    Path fullDisk = directory.resolve("full");
    FaultPoint pointer = new FaultPoint("ChainSwap", "create", "chains/current.new", 1);
    network.start(
        laggard, FaultyNode.class, FaultyNode.options(InjectedFault.DISK_FULL, pointer, fullDisk));
    ProposedUpgrade.await(
        "blocked upgrade after D",
        () ->
            laggard.upgradeStep().equals("blocked") && laggard.has("succession", "source-closed"));
    others.forEach(network::kill);
    VictimHome.delete(new HomeLayout(laggard.home()).parameters());
    ProposedUpgrade.adn("upgrade", "retry", "--home", laggard.home());
    ProposedUpgrade.await(
        "lack of parameters", () -> laggard.status().toString().contains("parameters-missing"));
    Files.delete(fullDisk);
    others.subList(0, 2).forEach(network::start);
  }
}

package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ChainKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of four real validators that voted Yes, one is killed long before the activation height. */
@NotInMainnetBuild
class LaggardIT {
  private static final int BEHIND = 500;

  /** Blocks for the proposal to be included and for the laggard to vote, at most. */
  private static final int MARGIN = 60;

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
      others.forEach(other -> ProposedUpgrade.await("upgrade", other::hasUpgraded));
      UpgradeGoal goal =
          new UpgradeGoal(laggard, network.pair(), upgrade.target(), directory.resolve("scratch"));

      network.start(laggard);

      ProposedUpgrade.await("upgrade of the laggard", goal::isReached);
      assertThat(goal.wrong()).isEmpty();
      // Without this one the others have no quorum unless the laggard signs.
      network.kill(others.getLast());
      long later = newHeight(others.getFirst()) + 3;
      ProposedUpgrade.await("signature of the laggard", () -> newHeight(laggard) >= later);
      assertThat(others.getFirst().status().orElseThrow().path("evidence").asInt(-1)).isZero();
      network.members().forEach(network::kill);
      assertThat(goal.wrongOnDisk()).isEmpty();
    }
  }

  private static long newHeight(LiveMember member) {
    return member.ask("/network/alpha/height/latest").orElseThrow().path("height").asLong();
  }
}

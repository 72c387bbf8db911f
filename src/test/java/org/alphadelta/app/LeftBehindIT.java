package org.alphadelta.app;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.config.Home;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of four validators votes No, is in the new committee, and follows
 * docs/runbooks/left-behind.md.
 */
@NotInMainnetBuild
@Tag("full")
@Simulated
class LeftBehindIT {
  @TempDir private Path directory;

  @Test
  void theNoVoterFollowsAndRestoresTheMargin() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      network.members().forEach(network::start);
      LiveMember moved = network.members().getFirst();
      LiveMember stayed = network.members().getLast();
      ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, ChainTiming.ON_DEMAND);
      upgrade.vote(stayed, "no");
      upgrade.approve(network.members().subList(0, 3));
      upgrade.activate();
      await("the notice", () -> has(stayed, ConditionCode.LEFT_BEHIND));
      await("the lost margin", () -> has(moved, ConditionCode.MARGIN_LOST));
      assertThat(margin(moved)).isEqualTo("none");
      assertThat(has(moved, ConditionCode.LEFT_BEHIND)).isFalse();

      Path pins = new Home(stayed.home()).pinFile();
      Path next = directory.resolve("new-pins.json");
      ProposedUpgrade.adn("genesis", "pin", next, "--node", moved.node(), "--pins", pins);
      network.stop(List.of(stayed));
      Files.copy(next, pins, StandardCopyOption.REPLACE_EXISTING);
      network.start(stayed);

      await("its votes", () -> !has(moved, ConditionCode.MARGIN_LOST) && margin(moved).equals("1"));
      await(
          "its health",
          () -> stayed.status().filter(now -> now.conditions().isEmpty()).isPresent());
      network.stop(List.of(stayed));
      ProposedUpgrade.adn("journal", "verify", "--home", stayed.home());
    }
  }

  private static boolean has(LiveMember node, ConditionCode code) {
    return node.status().stream()
        .flatMap(status -> status.conditions().stream())
        .anyMatch(one -> one.code().equals(code.label()));
  }

  private static String margin(LiveMember node) {
    return node.status().flatMap(status -> status.chain(ChainKind.ALPHA)).orElseThrow().tolerates();
  }
}

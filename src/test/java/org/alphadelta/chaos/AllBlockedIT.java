package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.VictimHome;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook "If all are blocked", with two real validators of which each needs the other. */
@NotInMainnetBuild
class AllBlockedIT {
  private static final int VOTING_PERIOD = 130;
  private static final int NOTICE = 6;
  private static final List<String> NUMBERS = ProposedUpgrade.numbers(100, VOTING_PERIOD, NOTICE);

  @TempDir private Path directory;

  @Test
  void theFilesThatOneOperatorPutsBackLetAllGoOn() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, List.of(), NUMBERS)) {
      List<LiveMember> all = network.members();
      LiveMember first = all.getFirst();
      all.forEach(network::start);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network, network.pair(), all, VOTING_PERIOD + NOTICE + 70, NUMBERS);
      all.forEach(upgrade::approve);
      await("readiness of all", () -> committed(first, upgrade) == all.size());

      all.forEach(network::kill); // or they would fetch the files from each other
      Path saved = directory.resolve("saved");
      VictimHome.copy(parameters(first), saved);
      all.forEach(member -> VictimHome.delete(parameters(member)));
      all.forEach(network::start);
      all.forEach(member -> await("a blocked upgrade after D", () -> isBlockedAfterD(member)));

      Files.createDirectories(parameters(first));
      for (String name : new FileDisk().list(saved)) {
        Files.move(saved.resolve(name), parameters(first).resolve(name));
      }

      all.forEach(member -> await("upgrade", member::hasUpgraded));
      assertThat(parameters(all.getLast())).isNotEmptyDirectory();
    }
  }

  private static Path parameters(LiveMember member) {
    return new HomeLayout(member.home()).parameters();
  }

  private static int committed(LiveMember member, ProposedUpgrade upgrade) {
    return member
        .ask("/v1/proposals/" + upgrade.id() + "/tally")
        .map(tally -> tally.path("committed").size())
        .orElse(0);
  }

  private static boolean isBlockedAfterD(LiveMember member) {
    return member.upgradeStep().equals("blocked") && member.has("succession", "source-closed");
  }
}

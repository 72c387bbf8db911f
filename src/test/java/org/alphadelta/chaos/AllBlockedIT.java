package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the runbook "If all are blocked" with two validators, both of which are needed for a
 * quorum.
 */
@NotInMainnetBuild
@Simulated
class AllBlockedIT {
  @TempDir private Path directory;

  @Test
  void theFilesThatOneOperatorPutsBackLetAllGoOn() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, ChainTiming.ON_DEMAND)) {
      List<LiveMember> all = network.members();
      LiveMember first = all.getFirst();
      all.forEach(network::start);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
      upgrade.approve(all);

      all.forEach(network::kill); // otherwise they would fetch the files from each other
      Path saved = directory.resolve("saved");
      Directories.copy(parameters(first), saved);
      all.forEach(member -> Directories.delete(parameters(member)));
      all.forEach(network::start);
      upgrade.activate();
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

  private static boolean isBlockedAfterD(LiveMember member) {
    return member.upgradeStep().equals("blocked") && member.has("succession", "source-closed");
  }
}

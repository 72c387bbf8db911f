package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.NodeOnAFailingDisk;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.harness.Simulated;
import org.alphadelta.operator.access.FailedSync;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes the disk fail to sync a validator's signing state or write-ahead log. The node must exit
 * with code 10 and a one-line reason, and must stay down until the next boot.
 */
@NotInMainnetBuild
@Simulated
class FailingSyncIT {
  private static final int SAFETY_STOP = 10;
  private static final String LATEST = "/network/alpha/height/latest";

  @TempDir private Path directory;

  @Test
  void aFailedSyncOfTheSigningStateStopsTheNode() throws IOException {
    aSyncThatFailsEndsTheProcessAndTheNextOneGoesOn("signing");
  }

  @Test
  @Tag("full")
  void aFailedSyncOfTheConsensusLogStopsTheNode() throws IOException {
    aSyncThatFailsEndsTheProcessAndTheNextOneGoesOn("consensus.log");
  }

  private void aSyncThatFailsEndsTheProcessAndTheNextOneGoesOn(String failing) throws IOException {
    Path triggers = Files.createDirectory(directory.resolve("triggers"));
    Path log = directory.resolve("failing.log");
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Adn.RunningNode node =
          Adn.RunningNode.start(
              NodeOnAFailingDisk.class.getName(),
              List.of("-D" + NodeOnAFailingDisk.TRIGGERS + "=" + triggers),
              sole.home(),
              log);
      long before;
      try (node) {
        before = reaches(sole, node, 3);
        Files.createFile(triggers.resolve(failing));
        assertThat(node.awaitEnd()).as(node.log()).isEqualTo(SAFETY_STOP);
      }
      List<String> complaints =
          node.log().lines().filter(line -> line.startsWith("adn: ")).toList();
      assertThat(complaints).as(node.log()).hasSize(1);
      assertThat(complaints.getFirst())
          .startsWith("adn: safety stop: ")
          .contains("sync", failing, "Input/output error");

      // Docker starts it again at once.
      Path marker = FailedSync.markerOfThisBoot(new HomeLayout(sole.home()));
      Adn.Outcome again = Adn.process("start", "--home", sole.home().toString());
      assertThat(again.exitCode()).as(again.err()).isEqualTo(SAFETY_STOP);
      assertThat(again.err()).contains("a sync has failed", marker.toString());

      Files.move(marker, marker.resolveSibling("sync-failed-in-an-earlier-boot"));
      reaches(sole, sole.start(), before + 3);
    }
  }

  private static long reaches(SoleValidator sole, Adn.RunningNode node, long height) {
    return sole.until(node, LATEST, a -> a.body().path("height").asLong() >= height)
        .body()
        .path("height")
        .asLong();
  }
}

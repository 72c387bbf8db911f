package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated
@NotInMainnetBuild
class MissedHeightsIT {
  @TempDir private Path directory;

  @Test
  void eachOutageStandsBesideWhatTheNodeObserved() throws IOException, InterruptedException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.running(500))) {
      LiveMember victim = network.members().getFirst();
      network.members().forEach(network::start);
      Thread.sleep(Duration.ofSeconds(7));
      network.simulated(victim).pause(true);
      Thread.sleep(Duration.ofSeconds(6));
      network.simulated(victim).pause(false);
      Thread.sleep(Duration.ofSeconds(8));
      network.kill(victim);
      Thread.sleep(Duration.ofSeconds(16));
      network.start(victim);
      Thread.sleep(Duration.ofSeconds(11));
      network.stop(network.members());

      // A node that thaws may still vote on some of the heights that wait in its sockets.
      List<String> missed = onAlpha(victim, " missed ");
      assertThat(missed.subList(0, missed.size() - 1))
          .isNotEmpty()
          .allMatch(line -> line.contains("node-paused") && !line.contains("unclean-restart"));
      assertThat(missed.getLast()).contains("unclean-restart").doesNotContain("node-paused");
      String heights = missed.getLast().replaceAll(".*(heights \\d+ to \\d+).*", "$1");
      assertThat(onAlpha(network.members().getLast(), "saw no vote"))
          .singleElement()
          .asString()
          .contains(heights);
      assertThat(onAlpha(victim, "saw no vote")).isEmpty();
    }
  }

  private static List<String> onAlpha(LiveMember node, String words) {
    return Adn.run("journal", "show", "--home", node.home().toString())
        .out()
        .lines()
        .filter(line -> line.contains(words) && line.contains("of alpha g0"))
        .toList();
  }
}

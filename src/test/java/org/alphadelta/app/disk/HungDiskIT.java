package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Simulated
@NotInMainnetBuild
class HungDiskIT {
  @TempDir private Path directory;

  @Test
  void aHungDiskFailsLivezAfterAMinuteButAFreezeDoesNot() throws InterruptedException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Adn.RunningNode node = sole.start();
      node.simulated().pause(true);
      Thread.sleep(Duration.ofMinutes(2));
      node.simulated().pause(false);
      sole.awaitBlocks(20);
      assertThat(node.log()).doesNotContain("does not respond");

      node.simulated().setSyncsHanging(true);
      Thread.sleep(Duration.ofSeconds(55));
      JsonNode conditions = sole.get(node, "/v1/node/conditions").body();
      assertThat(conditions.at("/conditions/0/code").asString()).isEqualTo("node-stuck");
      assertThat(conditions.at("/conditions/0/sentence").asString()).contains("the disk of");
      assertThat(sole.get(node, "/livez").status()).isEqualTo(200);
      Thread.sleep(Duration.ofSeconds(10));
      assertThat(sole.get(node, "/livez").status()).isEqualTo(503);

      node.simulated().setSyncsHanging(false);
      sole.until(node, "/readyz", ready -> ready.status() == 200);
      assertThat(sole.get(node, "/livez").status()).isEqualTo(200);
      sole.stop();
      assertThat(Adn.run("journal", "show", "--home", sole.home().toString()).out())
          .contains("node-stuck");
    }
  }
}

package org.alphadelta.app;

import static org.alphadelta.app.ClusterStatus.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Ports;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator types the validator's commands on a standby, before and after a takeover. */
@NotInMainnetBuild
@Tag("full")
class StandbyCommandsIT extends OnClusterHome {
  private final List<Integer> ports = Ports.free(5, 29 * (int) ProcessHandle.current().pid());

  @Test
  void theHolderExecutesThem() throws IOException {
    Path second = directory.resolve("m2");
    Files.writeString(
        new HomeLayout(home).config(),
        "\nadn.p2p.port = " + ports.get(0) + "\nadn.rest.port = " + ports.get(1) + "\n",
        StandardOpenOption.APPEND);
    assertThat(init(home, "m1", "--listen", "127.0.0.1:" + ports.get(2)).exitCode()).isZero();
    SoleValidator.command(
        Typed.words(
            "cluster add m2 --set adn.p2p.port=0 --set %s --listen %s --out %s --home %s",
            "adn.rest.port=" + ports.get(3), "127.0.0.1:" + ports.get(4), second, home));

    try (SoleValidator sole = SoleValidator.of(home);
        Adn.RunningNode m1 = Adn.RunningNode.start(home, directory.resolve("m1.log"));
        Adn.RunningNode m2 = Adn.RunningNode.start(second, directory.resolve("m2.log"))) {
      awaitReady(1);
      assertThat(sole.get(m2, "/v1/node/status").body().path("first_key"))
          .isEqualTo(sole.get(m1, "/v1/node/status").body().path("first_key"));
      Outcome proposed = at(second, "validator propose parameters --transfer-fee 2 -o json");
      assertThat(proposed.exitCode()).as(proposed.toString()).isZero();
      String change = new JsonMapper().readTree(proposed.out()).at("/change/change_id").asText();
      assertThat(at(second, "keys list -o json").out()).contains("\"committee\"");

      assertThat(at(home, "cluster seat move m2").exitCode()).isZero();
      awaitReady(0);
      Outcome voted = at(home, "proposal vote " + change + " no");
      assertThat(voted.exitCode()).as(voted.toString()).isZero();
      sole.until(
          m1,
          "/v1/cluster",
          answer -> answer.body().at("/takeovers/0/machine").asText().equals("m2"));

      m1.kill();
      try (Adn.RunningNode back = Adn.RunningNode.start(home, directory.resolve("back.log"))) {
        await()
            .atMost(SoleValidator.PATIENCE)
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> at(home, "upgrade retry").err().contains("no-upgrade"));
        await()
            .atMost(SoleValidator.PATIENCE)
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> server().joined() == 2);
        assertThat(back.log() + m2.log()).doesNotContain("ERROR");
      }
    }
  }

  private void awaitReady(int standby) {
    awaitStatus(
        home,
        status ->
            status.path("machines").path(standby).path("runs").asBoolean()
                && !status.path("machines").path(standby).hasNonNull("trouble"));
  }
}

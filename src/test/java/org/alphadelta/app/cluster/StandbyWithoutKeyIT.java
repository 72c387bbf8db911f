package org.alphadelta.app.cluster;

import static org.alphadelta.app.cluster.ClusterStatus.awaitSigning;
import static org.alphadelta.app.cluster.ClusterStatus.awaitStatus;
import static org.alphadelta.app.cluster.ClusterStatus.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Ports;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sole validator on two machines rotates to a key that only the first machine has. */
@NotInMainnetBuild
@Tag("full")
class StandbyWithoutKeyIT extends OnClusterHome {
  private final List<Integer> ports = Ports.free(3, 23 * (int) ProcessHandle.current().pid());

  @Test
  void reportsItAndHoldsTheSeatOnlyWhileNoOtherMachineRuns() throws IOException {
    Path second = directory.resolve("m2");
    Files.writeString(
        new HomeLayout(home).config(),
        "\nadn.p2p.port = " + ports.get(1) + "\n",
        StandardOpenOption.APPEND);
    assertThat(init(home, "m1", "--listen", "127.0.0.1:" + ports.getFirst()).exitCode()).isZero();
    run(
        "cluster add m2 --set adn.p2p.port=0 --listen 127.0.0.1:"
            + ports.getLast()
            + " --out %s --home %s",
        second,
        home);
    HomeLayout own = new HomeLayout(home);
    String identity = own.validatorId().orElseThrow().hex();
    run(
        "keys generate %s --passphrase-file %s",
        own.validatorKey().resolveSibling("validator-" + identity.substring(0, 8) + "-1.key"),
        own.passphrase());

    try (SoleValidator sole = SoleValidator.of(home);
        Adn.RunningNode holder = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
      long epoch = awaitSigning(home, 0);
      try (Adn.RunningNode standby = Adn.RunningNode.start(second, directory.resolve("m2.log"))) {
        awaitStatus(
            home,
            status ->
                status.at("/machines/1/runs").asBoolean()
                    && !status.at("/machines/1").hasNonNull("trouble"));
        run("validator rotate-key --yes --wait --home %s", home);
        sole.until(
            standby,
            "/v1/node/conditions",
            answer -> answer.body().toString().contains("cannot-take-over"));
        assertThat(sole.get(standby, "/readyz").status()).isEqualTo(503);
        assertThat(status(home).at("/machines/1/trouble").asText()).contains("cannot sign");

        holder.close();
        JsonNode unable = awaitStatus(home, status -> status.path("holder").asText().equals("m2"));
        assertThat(unable.path("epoch").asLong()).isGreaterThan(epoch);
        try (Adn.RunningNode back =
            Adn.RunningNode.start(home, directory.resolve("m1-again.log"))) {
          awaitSigning(home, unable.path("epoch").asLong());
          assertThat(status(home).path("holder").asText()).isEqualTo("m1");
          assertThat(List.of(back, standby)).allMatch(Adn.RunningNode::isAlive);
        }
      }
    }
  }

  private static void run(String command, Object... values) {
    SoleValidator.command(Typed.words(command, values));
  }
}

package org.alphadelta.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.cluster.OnPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests to which machine a real signing machine hands the seat. The standby machines are only rows
 * in the database, so their readiness is fixed and the reservation of the seat stays visible.
 */
@NotInMainnetBuild
@Tag("full")
class SeatHandoffIT extends OnPostgres {
  @TempDir private Path directory;

  @Test
  void theSeatGoesOnlyToAMachineThatIsReady() throws IOException {
    server().recreateSchema();
    try (SoleValidator sole = SoleValidator.found(directory);
        var standbys = beating("name IN ('m2', 'm3')")) {
      String home = sole.home().toString();
      int port = Ports.free(1, 11 * (int) ProcessHandle.current().pid()).getFirst();
      SoleValidator.command(
          "cluster",
          "init",
          "--home",
          home,
          "--machine",
          "m1",
          "--no-tls",
          "--database",
          "127.0.0.1:" + server().port(),
          "--listen",
          "127.0.0.1:" + port);
      try (Adn.RunningNode node = Adn.RunningNode.start(sole.home(), directory.resolve("m1.log"))) {
        await().atMost(SoleValidator.PATIENCE).until(() -> node.log().contains("holds the seat"));
        sql(
            "INSERT INTO adn.machine (name, process, trouble) VALUES"
                + " ('m2', 'p2', 'it is stopping'),"
                + " ('m3', 'p3', ''),"
                + " ('m4', 'p4', '')");

        Outcome refused = Adn.run("cluster", "seat", "move", "m2", "--home", home);

        assertThat(refused.exitCode()).isEqualTo(ExitCode.NO);
        assertThat(refused.err()).hasLineCount(1).contains("it is stopping");
        assertThat(sql("SELECT count(follows) FROM adn.machine")).isEqualTo("0");
      }
    }
    assertThat(sql("SELECT holder || '>' || offered FROM adn.seat")).isEqualTo(">m3");
  }

  private static String sql(String query) {
    return server().runPsql("adn", "-c", query);
  }
}

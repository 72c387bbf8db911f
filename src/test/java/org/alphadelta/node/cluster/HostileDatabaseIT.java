package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.Intrusion.awaitCondition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever controls a cluster's database can neither write a file nor invent a decision. */
@Simulated
@NotInMainnetBuild
class HostileDatabaseIT extends OnSimulatedCluster {
  private Intrusion intrude() throws IOException {
    start(1);
    return new Intrusion(database, network, m1, m2);
  }

  @Test
  void aPlantedFileIsNotWritten() throws IOException {
    intrude().plantsNoFile();
  }

  @Test
  void aPlantedVoteIsNotSigned() throws IOException {
    intrude().castsNoVote();
  }

  @Test
  void aHolderReportsAStandbyThatIsDeadOrHangs() throws IOException {
    start(1);
    network.simulated(m2).setSyncsHanging(true);
    await("the holder reports m2", 30, () -> Intrusion.conditions(m1).contains("standby-unready"));
    network.simulated(m2).setSyncsHanging(false);
    await("m2 is back", () -> !Intrusion.conditions(m1).contains("standby-unready"));
    network.kill(m2);
    awaitCondition(m1, "machine m2 does not respond");
  }

  @Test
  @Tag("full")
  void aPlantedMarkerAndAChangedOldRecordAreRefusedUntilABackupIsRestored() throws IOException {
    Intrusion intruder = intrude();
    database.saveDump();
    intruder.plantFile("signing/retired");
    adn(m1, "cluster seat release");
    awaitCondition(m2, "signing/retired has no valid MAC");
    assertThat(m2.home().resolve("signing/retired")).doesNotExist();
    assertThatThrownBy(() -> adn(m2, "signer status")).hasMessageContaining("code 10");
    database.query(Intrusion.repair("adn.file").replace("keys/planted", "signing/retired"));
    intruder.awaitRepaired();

    // Both machines have replayed this record long ago.
    intruder.write(
        "UPDATE adn.event_journal SET mac = 'x' WHERE persistence_id = 'node' AND sequence_number = 1");
    adn(m1, "cluster seat release");
    awaitCondition(m1, "node:1 has no valid MAC");
    awaitCondition(m2, "node:1 has no valid MAC");
    database.restoreDump();
    intruder.awaitRepaired();
  }

  @Test
  @Tag("full")
  void aDatabaseThatDropsItsMacsIsNotTrusted() throws IOException {
    Intrusion intruder = intrude();
    network.stop(List.of(m2, m1));
    intruder.write(
        "UPDATE adn.file SET mac = NULL; UPDATE adn.event_journal SET mac = NULL; UPDATE adn.machine_journal SET mac = NULL");
    assertThatThrownBy(() -> adn(m1, "cluster leave --yes"))
        .hasMessageContainingAll("code 10", "no valid MAC");
  }

  @Test
  @Tag("full")
  void malformedRowsEndNoProcessAndLeaveNoTrace() throws IOException {
    Intrusion intruder = intrude();
    String planted = "signing/retired";
    intruder.write("INSERT INTO adn.file VALUES ('" + planted + "', 1, 1, 'no position', 'x')");
    awaitCondition(m2, planted + " has no valid MAC");
    database.query(Intrusion.repair("adn.file").replace("keys/planted", planted));

    for (String rows :
        List.of(
            "(name, progress) VALUES ('x1', 'null'), ('x2', '{}')",
            "(name) SELECT 'x' || generate_series(1, 1001)")) {
      intruder.write("INSERT INTO adn.machine " + rows);
      pass(1_500);
      database.query("DELETE FROM adn.machine WHERE name LIKE 'x%'");
      intruder.awaitRepaired();
    }

    assertThat(database.query("SELECT doubted FROM adn.seat")).as("no pause").isEqualTo("0");
  }

  @Test
  @Tag("full")
  void inventedRequestsRecordsAndBlocksAreNeitherJournaledNorShown() throws IOException {
    Intrusion intruder = intrude();
    intruder.write("INSERT INTO adn.seat_request VALUES (1, 'mallory', 'm1', 'm2', now(), 'x')");
    intruder.write(
        "INSERT INTO adn.machine_journal SELECT 'audit@m9', history, sequence, record, mac FROM adn.machine_journal WHERE stream = 'node@m1'");
    intruder.write(
        "INSERT INTO adn.decided SELECT '"
            + network.pair().alpha().hex()
            + "', generate_series(1, 200), 'x' ON CONFLICT DO NOTHING");
    adn(m1, "cluster seat move m2");
    intruder.write(
        "INSERT INTO adn.machine (name, host, port, heights) VALUES ('m9', '../a b', 70000, '{\"x\": null}')");
    pass(3_000);
    database.query("DELETE FROM adn.machine WHERE name = 'm9'");
    intruder.awaitRepaired();

    assertThat(m2.events("audit").toList().toString())
        .contains("move-seat")
        .doesNotContain("mallory");
    assertThat(network.log(m2)).content().contains("ignored a request for the seat");
    assertThat(database.query("SELECT count(*) FROM adn.seat_request")).isEqualTo("0");
    assertThat(m2.events("audit@m9")).isEmpty();
  }
}

package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.OutageReading.type;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase;
import org.junit.jupiter.api.Test;

/** The journal can be read in the incidents for which it is kept. */
@Simulated
@NotInMainnetBuild
class PartialJournalIT extends OnSimulatedCluster {
  @Test
  void aMachineIsReadWhileItsDatabaseRefuses() throws IOException {
    start(1);
    Path checkpoint =
        Files.writeString(
            directory.resolve("checkpoint"),
            type(ExitCode.DONE, "journal checkpoint --home %s", m1.home()).out());
    database.kill();
    OutageReading operator = new OutageReading(m1, directory);
    operator.readsRunningNode();
    operator.readsHomeExportAndDump();
    network.kill(m1);
    operator.readsHomeExportAndDump();
    OutageReading.readPartly("verify --checkpoint=" + checkpoint, "--home=" + m1.home());

    database.startServer();
    String losses = "journal show --stream node@m1 --type seat-lost --home %s";
    assertThat(type(ExitCode.DONE, losses, m2.home()).out()).as("never copied").isEmpty();
    assertThat(type(ExitCode.DONE, losses, m1.home()).out()).contains("node@m1");
    type(ExitCode.DONE, "journal verify --home %s", m1.home());
  }

  @Test
  void aMachineIsReadWhileItsDatabaseHangs() throws IOException {
    start(1);
    Runnable heal = disturb(SimulatedDatabase.Mishap.LOST_REQUEST, 60_000, request -> true);
    OutageReading operator = new OutageReading(m1, directory);
    operator.readsRunningNode();
    operator.readsHomeExportAndDump();
    heal.run();
    await(
        "the journal is whole again",
        90,
        () -> m1.ask("/v1/journal/streams/node/events").isPresent());
  }

  @Test
  void aMachineServesTheEventsThatItCannotCopy() throws IOException {
    start(1);
    database.query("REVOKE INSERT ON adn.machine_journal FROM adn");
    adn(m1, "token create alice");
    await(
        "m1 serves its audit",
        () -> m1.ask("/v1/journal/events?stream=audit@m1").toString().contains("alice"));
    assertThat(m2.ask("/v1/journal/events?stream=audit@m1").toString()).doesNotContain("alice");
  }

  @Test
  void theFilesOfAFrozenNodeAreRead() throws IOException {
    network = LiveNetwork.found(directory, 1, timing);
    LiveMember node = network.members().getFirst();
    network.start(node);
    await("both chains start", () -> node.height(ChainKind.DELTA) > 0);
    String whole = type(ExitCode.DONE, "journal export --home %s", node.home()).out();
    freeze(node, true);

    assertThat(type(ExitCode.CANNOT_TELL, "journal export --home %s", node.home()).out())
        .contains(whole.lines().toList());
    type(ExitCode.CANNOT_TELL, "journal verify --home %s", node.home());
    assertThat(type(ExitCode.CANNOT_TELL, "journal checkpoint --home %s", node.home()).out())
        .isEmpty();
  }
}

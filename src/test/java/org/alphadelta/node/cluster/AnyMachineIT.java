package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.harness.SimulatedDatabase.Request;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.JournalClient;
import org.alphadelta.node.api.json.HistoryApi.SignaturesJson;
import org.alphadelta.node.api.json.HistoryApi.SignerJson;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators and clients get the same from every machine of a cluster, wherever the seat is. */
@Simulated
@NotInMainnetBuild
class AnyMachineIT extends OnSimulatedCluster {
  static final String SHOWS_VOTES = "a standby shows the votes that no certificate has";

  @Test
  void aStandbyProposesAndVotes() throws IOException {
    start(1);
    assertThat(m2.node().get("/v1/node/status").path("first_key"))
        .isEqualTo(m1.node().get("/v1/node/status").path("first_key"));
    assertThat(adn(m2, "keys list").toString()).contains("\"committee\"");
    assertThatThrownBy(() -> adn(m2, "upgrade retry")).hasMessageNotContaining("body-too-large");
    String change =
        adn(m2, "proposal set-parameters --transfer-fee 2").at("/change/change_id").asText();

    adn(m1, "cluster seat move m2");
    awaitReadyStandby();
    adn(m1, "proposal vote %s no", change);

    await(
        "both machines show the vote",
        () -> m1.has("validators", "ballot-cast") && m2.has("validators", "ballot-cast"));
    assertThat(m1.node().get("/v1/cluster").at("/takeovers/0/machine").asText()).isEqualTo("m2");
    assertThat(adn(m1, "journal explain change").toString())
        .contains("owner on machine m1 requested vote-on-validator-change (ballot no)");
    assertThat(OperatorCommands.run(Terminal.words("journal show --home %s", m2.home())))
        .containsPattern("move-seat .to m2.* by owner on machine m1 was accepted");
    assertThat(OperatorCommands.run(Terminal.words("journal show node --home %s", m2.home())))
        .doesNotContain("by owner");
    assertThat(OperatorCommands.run(Terminal.words("journal show audit@m2 --home %s", m1.home())))
        .contains("by owner");
    assertThat(database.query("SELECT count(*) FROM adn.seat_request")).isEqualTo("0");
  }

  @Test
  void aClientGetsEachEventOnceAndNoneMisleads() throws IOException {
    start(1);
    JournalClient client = new JournalClient();
    assertThat(client.readsTakeovers(m1.restPort(), 1)).isTrue();
    for (String next : List.of("m2", "m1")) {
      adn(m1, "cluster seat move %s", next);
      awaitReadyStandby();
      assertThat(client.readsTakeovers(m1.restPort(), client.takeovers() + 1)).isTrue();
    }
    database.restart();
    awaitSigning(PATIENCE_SECONDS);
    awaitReadyStandby();
    assertThat(client.readsTakeovers(m2.restPort(), 4)).isTrue();

    assertThat(client.streams()).contains("node", "node@m1", "node@m2");
    assertThat(OperatorCommands.run(Terminal.words("journal show --home %s", m2.home())))
        .containsOnlyOnce("into a cluster")
        .contains("took the seat", "its connection to the database ended")
        .doesNotContain("changed:", "no end is recorded", "the seat is lost");
  }

  @Test
  @Tag("full")
  void aRecoveryAndBothMovesAreJournaledOnce() throws IOException {
    start(1);
    database.saveBaseBackup();
    awaitSigning(PATIENCE_SECONDS);
    database.restore();
    awaitSigning(2 * PATIENCE_SECONDS);
    awaitReadyStandby();
    network.stop(List.of(m2, m1));
    adn(m1, "cluster leave --yes");
    network.start(m1);
    await("m1 runs alone", () -> m1.height(ChainKind.ALPHA) > 0);

    assertThat(OperatorCommands.run(Terminal.words("journal show --home %s", m1.home())))
        .containsOnlyOnce("into a cluster")
        .containsOnlyOnce("ended the pause")
        .containsOnlyOnce("out of its cluster");
    assertThat(new HomeLayout(m1.home()).pendingEvents()).doesNotExist();
  }

  /** The console counts these marks. A distant database makes v1 the last of four to vote. */
  @Test
  void aStandbyShowsThatItsValidatorVotes() throws IOException {
    start(4);
    disturb(Mishap.LATE_ANSWER, 10, Request::commits);
    pass(12_000);

    assertThat(m2.node().get("/network/alpha/signatures", SignaturesJson.class).validators())
        .filteredOn(row -> row.firstKey().equals(m1.key()))
        .extracting(SignerJson::marks)
        .singleElement()
        .asString()
        .as(SHOWS_VOTES)
        .matches("[sv?]{8}[sv]{12}")
        .contains("v");
  }
}

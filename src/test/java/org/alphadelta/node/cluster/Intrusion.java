package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.OnSimulatedCluster.adn;
import static org.alphadelta.node.cluster.OnSimulatedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.ClusterDatabase;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Terminal;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;

/**
 * Attacks a cluster of two machines with the password of the nodes' role, and repairs it as the
 * runbook says. The machine m1 holds the seat at first.
 */
record Intrusion(ClusterDatabase database, LiveNetwork network, LiveMember m1, LiveMember m2) {
  static final String FORGED = "database-forged";

  /** The nodes' role can read the seat's token, which is all that the fence asks for. */
  void write(String sql) {
    database.query(
        "DO $$ BEGIN SET LOCAL ROLE adn; PERFORM set_config('adn.seat', epoch || ':' || token, true) FROM adn.seat; "
            + sql
            + "; END $$");
  }

  void plantFile(String name) {
    write("INSERT INTO adn.file VALUES ('" + name + "', 1, 7, NULL, 'planted')");
  }

  void plantsNoFile() throws IOException {
    List<String> names =
        List.of("keys/planted", "config/planted", "../outside-the-home", "signing/../planted");
    names.forEach(this::plantFile);
    adn(m1, "cluster seat move m2");
    awaitBlocks();

    for (String name : names) {
      assertThat(m2.home().resolve(name).normalize()).doesNotExist();
    }
    awaitCondition(m2, "../outside-the-home is none that a cluster shares");
    assertThat(network.log(m2)).content().contains(FORGED);

    for (String name : names) {
      database.query(repair("adn.file").replace("keys/planted", name));
    }
    awaitRepaired();
  }

  void castsNoVote() throws IOException {
    long planted = plantYes(propose());
    adn(m1, "cluster seat release");

    awaitCondition(m2, "governor:" + planted + " has no valid MAC");
    awaitCondition(m1, "cannot-take-over");
    assertThat(database.query("SELECT adn.seat_connected(epoch) FROM adn.seat")).isEqualTo("f");

    database.query(repair("adn.event_journal").replace(">= 7", ">= " + planted));
    awaitRepaired();
    assertThat(m1.has("governor", "vote-")).isFalse();
  }

  private Hash propose() {
    Path next = network.directory().resolve("next");
    Path terms = next.resolve("terms");
    OperatorCommands.json(
        Terminal.words(
            "genesis create --from %s --yes --network testnet --inherit-accounts --out %s",
            m1.home(), next));
    adn(m1, Typed.DRAFT, terms, next, 200_000);
    String id =
        adn(m1, "proposal submit %s --yes --params %s --wait", terms, next)
            .path("proposal_id")
            .asText();
    awaitBlocks();
    return Hash.ofHex(id);
  }

  /** Appends a Yes with correct hash links, and returns its sequence number. */
  private long plantYes(Hash proposal) {
    String hex =
        database.query(
            "SELECT encode(event_payload, 'hex') FROM adn.event_journal WHERE persistence_id = 'governor'"
                + " ORDER BY sequence_number DESC LIMIT 1");
    JournalRecord last = JournalRecord.CODEC.decode(Bytes.ofHex(hex)).orThrow();
    var vote =
        new GovernorEvent.VoteCast(network.pair().alpha(), proposal, Ballot.YES, Optional.empty());
    JournalRecord forged =
        new HashChain(last.stream(), last.sequence(), last.link())
            .buildNextRecord(vote, Histories.CODECS, last.timeMillis())
            .record();
    write(
        "INSERT INTO adn.event_journal (persistence_id, sequence_number, writer, event_ser_id, event_ser_manifest, event_payload)"
            + " VALUES ('governor', %s, 'm1', %s, '%s', decode('%s', 'hex'))"
                .formatted(
                    forged.sequence(),
                    JournalFormat.SERIALIZER,
                    JournalFormat.MANIFEST,
                    forged.canonical().hex()));
    return forged.sequence();
  }

  /** Returns the runbook's transaction that deletes from a table. */
  static String repair(String table) throws IOException {
    return Pattern.compile("(?s)BEGIN;(.*?)COMMIT;")
        .matcher(Files.readString(Path.of("docs", "runbooks", "forged-records.md")))
        .results()
        .map(found -> found.group(1))
        .filter(sql -> sql.contains("DELETE FROM " + table))
        .findFirst()
        .orElseThrow();
  }

  static String conditions(LiveMember machine) {
    return machine.ask("/v1/node/conditions").map(Object::toString).orElse("");
  }

  static void awaitCondition(LiveMember machine, String text) {
    await("a condition says: " + text, () -> conditions(machine).contains(text));
  }

  void awaitRepaired() {
    await("the condition ends", () -> !(conditions(m1) + conditions(m2)).contains(FORGED));
    awaitBlocks();
    await(
        "both machines are ready",
        () ->
            database
                .query("SELECT bool_and(trouble = '' AND joined) FROM adn.machine")
                .equals("t"));
  }

  private void awaitBlocks() {
    long goal = Math.max(m1.newestHeight(), m2.newestHeight()) + 4;
    await("the validator signs", () -> Math.min(m1.newestHeight(), m2.newestHeight()) >= goal);
  }
}

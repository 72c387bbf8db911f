package org.alphadelta.operator.forensics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.cli.Typed;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.node.api.json.JournalApi.StreamsJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteRecordsTest {

  @Test
  void aNodeThatRepeatsAPageIsRefused() throws IOException {
    try (StubServer node = repeating()) {
      Typed cli = new Typed();
      assertThat(show(cli, "--node=" + node.url(), "-n1")).isEqualTo(3);
      assertThat(cli.err()).contains("out of order");
    }
  }

  @Test
  void aMergeGivesUpOnANodeThatTakesTooLong() throws IOException {
    try (StubServer node = repeating()) {
      Ticker slow =
          new Ticker() {
            private long nanos;

            @Override
            public long read() {
              nanos += FollowedJournal.PATIENCE.toNanos();
              return nanos;
            }
          };
      NodeHttpClient client = NodeHttpClient.at(URI.create(node.url()));
      var source = new JournalSource("byzantine", Optional.empty(), () -> Journal.ofNode(client));
      List<String> notes = new ArrayList<>();
      var journal =
          new FollowedJournal(source, Histories.CODECS, /* isAlone= */ false, notes::add, slow);
      journal.open();

      assertThat(
              journal.tryRead(
                  () -> journal.journal().orElseThrow().source().readLastSequence("governor")))
          .isEmpty();
      assertThat(notes).singleElement().asString().contains("byzantine: ", "within 60 s");
      client.shutdown();
    }
  }

  @Test
  void eventsFromTheFutureDisplaceNoOthers(@TempDir Path directory) throws IOException {
    Path honest =
        Files.writeString(directory.resolve("honest"), RecordJson.toExportJson(vote(5)) + "\n");
    Path byzantine =
        Files.writeString(
            directory.resolve("byzantine"), RecordJson.toExportJson(vote(1L << 45)) + "\n");
    Typed cli = new Typed();

    assertThat(show(cli, "--file=" + honest, "--file=" + byzantine, "-n1")).isZero();
    assertThat(cli.out()).contains("honest");
    assertThat(cli.err()).contains("clock of byzantine");
  }

  private static JournalRecord vote(long millis) {
    GovernorEvent own =
        new GovernorEvent.VoteCast(
            Histories.CHAIN, Histories.PROPOSAL, Ballot.YES, Optional.empty());
    return Histories.linked("governor", List.of(own), millis).getFirst().record();
  }

  private static StubServer repeating() throws IOException {
    String page =
        """
        {"stream":"governor","next":"2","events":[{"sequence":"1","manifest":"governor.x.1",
        "time_millis":1,"previous":"HASH","link":"HASH","payload":"","reading":"known","sentence":""}]}
        """;
    StubServer node = new StubServer().otherwise(200, page.replace("HASH", "0".repeat(64)));
    node.on("GET /v1/journal/streams", StreamsJson.of(List.of("governor")));
    return node;
  }

  private static int show(Typed cli, String... options) {
    return new Cli()
        .root(cli.shell().out(), cli.shell().err())
        .execute(
            Stream.concat(Stream.of("journal", "show"), Stream.of(options)).toArray(String[]::new));
  }
}

package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.OnSimulatedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.journal.JournalUnavailable;
import org.alphadelta.operator.client.NodeHttpClient;

/**
 * What an operator can read of the machine m1, which has lost its seat together with its database.
 */
record OutageReading(LiveMember m1, Path directory) {
  static final String LOSS = "seat-lost";

  /** Runs a command that must end with this exit code. */
  static Typed type(int exitCode, String line, Object... values) {
    Typed typed = new Typed();
    int found = Main.run(typed.shell(), Typed.words(line, values));
    assertThat(found).as("%s: %s%s", line, typed.out(), typed.err()).isEqualTo(exitCode);
    return typed;
  }

  void readsRunningNode() {
    await(
        "m1 serves the loss of its seat",
        60,
        () ->
            m1.ask("/v1/journal/events?type=" + LOSS)
                .filter(page -> !page.path("events").isEmpty())
                .isPresent());
    String url = "http://127.0.0.1:" + m1.restPort();
    readsOwnEvents("--node=" + url);
    for (String route : List.of("", "/streams", "/explain/upgrade", "/verification")) {
      await(
          "the route " + route + " names what is lacking",
          () -> m1.ask("/v1/journal" + route).toString().contains(JournalUnavailable.LACKING));
    }
    NodeHttpClient node = NodeHttpClient.at(URI.create(url));
    for (String route :
        List.of(
            "streams/node/events",
            "streams/node/events/1",
            "events?stream=node",
            "events?cursor=node:1")) {
      assertThatThrownBy(() -> node.get("/v1/journal/" + route))
          .hasMessageContaining("journal-unavailable");
    }
  }

  void readsHomeExportAndDump() throws IOException {
    Path files = Files.createTempDirectory(directory, "read");
    String home = "--home=" + m1.home();
    Path export = Files.writeString(files.resolve("m1.jsonl"), readPartly("export", home));
    Path dump = files.resolve("m1.zip");
    assertThat(type(ExitCode.DONE, "debug dump %s --out %s", home, dump).out())
        .contains(JournalUnavailable.LACKING);
    List.of(home, "--file=" + export, "--file=" + dump).forEach(OutageReading::readsOwnEvents);

    assertThat(readPartly("checkpoint", home)).isEmpty();
    assertThat(type(ExitCode.CANNOT_TELL, "journal diff %s %s", export, dump).out()).isEmpty();
    type(ExitCode.UNREACHABLE, "upgrade status %s", home);
  }

  private static void readsOwnEvents(String source) {
    assertThat(readPartly("show --type " + LOSS, source)).contains("node@m1");
    for (String command : List.of("streams", "event node@m1 1", "explain stop")) {
      assertThat(readPartly(command, source)).contains("node@m1");
    }
    for (String command :
        List.of("explain upgrade", "event node 1", "replay", "show --proposal abcd")) {
      assertThat(readPartly(command, source)).isEmpty();
    }
    assertThat(readPartly("explain missed", source))
        .contains("unknown")
        .doesNotContain("no missed height");
    readPartly("verify", source);
  }

  /** Returns the output of a journal command that must say once what it lacks. */
  static String readPartly(String command, String source) {
    Typed typed = type(ExitCode.CANNOT_TELL, "journal " + command + " %s", source);
    assertThat(typed.out() + typed.err()).containsOnlyOnce(JournalUnavailable.LACKING);
    return typed.out();
  }
}

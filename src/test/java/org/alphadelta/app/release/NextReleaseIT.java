package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.harness.OperatorCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs this release beside a next one, which each test makes from changed sources. */
@NotInMainnetBuild
@Tag("full")
@Timeout(1200)
class NextReleaseIT {
  private static final String NEXT_VERSION =
      """
      --- node/config/BuildInfo.java
      -    return new BuildInfo(kind, properties.getProperty("version", "unknown"), modules);
      +    return new BuildInfo(kind, "99.0.0", modules);
      """;

  /** Journals an event at each start. An older release sees only its type name. */
  private static final String NEW_EVENT =
      """
      --- journal/NodeEvent.java
      -  sealed interface Informational extends NodeEvent permits AdminEvent, DutyEvent, HomeEvent {}
      +  sealed interface Informational extends NodeEvent permits AdminEvent, DutyEvent, HomeEvent, Greeted {}
      +  record Greeted(@Field(1) String text) implements Informational {}
      --- journal/NodeEvents.java
           all.addAll(NodeCodecs.ALL);
      +    all.add(new EventCodec<>("TYPE", NodeEvent.Greeted.class, event -> event.text()));
      --- node/root/NodeJournal.java
             events.addAll(history.endEventsForOpenConditions());
      +      events.add(new NodeEvent.Greeted("Hello."));
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  /** In the end, the old release on v1b takes over from the next one on v1. */
  @Test
  void informationalEventsPreventNeitherARollBackNorAFailover() throws IOException {
    live(
        Verdict.VALID,
        NEW_EVENT.replace("TYPE", "node.info.greeted.1"),
        """
        network { governors = 2, clustered = [v1] }
        operations = [
          { does = update, node = v2, to = next }
          { does = roll-back, node = v2, kill = true }
          { does = update, node = v1, to = next }
          { does = roll-back, node = v1, only = v1b }
          { does = fail-over, node = v1 }
        ]
        """);

    assertThat(
            OperatorCommands.run(
                List.of("journal", "export", "--home", directory + "/run/homes/v2")))
        .contains("node.info.greeted.1");
  }

  @Test
  void otherUnknownEventsStopAnOlderNodeCleanly() throws IOException {
    live(
        Verdict.VALID,
        NEW_EVENT.replace("TYPE", "node.greeted.1"),
        """
        network { governors = 2, clustered = [v1], relays = false }
        operations = [
          { does = update, node = v2, to = next }
          { does = roll-back, node = v2, kill = true, refused = true }
          { does = update, node = v1, to = next, only = v1b }
          { does = roll-back, node = v1, refused = true }
        ]
        """);
  }

  @Test
  void findsAChangedFrame() throws IOException {
    Result result =
        live(
            Verdict.INVALID,
            """
            --- protocol/wire/PeerMessage.java
            -  record Ping(@Field(1) long nonce) implements PeerMessage {}
            +  record Ping(@Field(2) long nonce) implements PeerMessage {}
            """,
            "network.governors = 2, operations = [{ does = update, node = v2, to = next }, { does = wait, blocks = 100 }]");

    assertThat(result.summary()).contains("no-false-accusation", "malformed", "of ping");
  }

  @Test
  void findsAChangedStoredRecord() throws IOException {
    Result result =
        live(
            Verdict.INVALID,
            """
            --- protocol/consensus/signing/SignRecord.java
            -    @Field(5) long ordinal,
            -    @Field(value = 6, name = "last_height_plus_one") Optional<Long> lastHeight,
            -    @Field(7) HeightMemory memory)
            +    @Field(6) long ordinal,
            +    @Field(value = 7, name = "last_height_plus_one") Optional<Long> lastHeight,
            +    @Field(8) HeightMemory memory)
            """,
            "network.governors = 1, operations = [{ does = update, node = v1, to = next }]");

    assertThat(result.countViolations("no-crash")).isOne();
    assertThat(result.summary()).contains("exit code 10", "of sign record");
  }

  private Result live(Verdict expected, String diff, String scenario) throws IOException {
    Path next = directory.resolve("next");
    Release.install(next, "network-upgrades", NEXT_VERSION + diff);
    Result result =
        ChaosRun.text("network.releases.next.installation = \"" + next + "\"\n" + scenario)
            .on(Mode.REAL)
            .run(directory.resolve("run"))
            .result();
    System.out.println(result.summary());
    assertThat(result.verdict()).as("%s in %s", result.problems(), directory).isEqualTo(expected);
    return result;
  }
}

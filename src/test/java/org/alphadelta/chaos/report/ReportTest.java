package org.alphadelta.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class ReportTest {
  @TempDir Path run;

  private String report(String scenario) throws IOException {
    var unused = ChaosRun.text(scenario).on(Mode.ENGINE).run(run);
    return Files.readString(run.resolve(Report.PAGE));
  }

  @Test
  void aForkShowsBothBlocksAndTheLiesThatLedToThem() throws IOException {
    String page =
        report(
            """
            about = "<b>bold</b> \u202edilav"
            byzantine.v3 = [{ does = equivocate-proposals, heights = "2-" }, { does = equivocate-votes, heights = "2-" }]
            byzantine.v4 = [{ does = equivocate-proposals, heights = "2-" }, { does = equivocate-votes, heights = "2-" }]
            """);

    assertThat(page)
        .contains("verdict invalid", "stores block A", "stores block B", "attack on lie")
        .contains("violation mark", "chaos replay")
        .contains("&lt;b&gt;bold", "dilav")
        .doesNotContain("<b>", "\u202e", "<script", "http://", "https://");
  }

  @Test
  void lostAndWithheldMessagesAreMarkedAndTheTraceJoinsTheOthers() throws IOException {
    String page =
        report(
            """
            byzantine.v4 = [{ does = mute-votes, heights = 2 }]
            faults = [{ does = drop, kind = precommit, from = v1, to = v2, heights = 2, chance = 1 }]
            calm { height = 4, at-latest = 3s }
            end.height = 5
            """);

    assertThat(page).contains("v2: lost to drop", "v1: withheld by v4/mute-votes", "calm mark");
    JsonNode trace = new JsonMapper().readTree(run.resolve("trace.json").toFile());
    assertThat(trace.findValues("flow_out"))
        .isNotEmpty()
        .hasSameSizeAs(trace.findValues("flow_in"));
    assertThat(trace.findValuesAsString("name")).contains("v1", "drop", "height 5, round 0");
  }
}

package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.run.Batch;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.CheckSet;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The scenarios here have a signer and no operators, so they run in the quick engine simulator. */
class CheckCommandTest {
  private static final String TINY =
      "network { delta-starts-at = never, remote-signers = [v1] }, end.height = 3\n";
  private static final String FORK =
      """
      byzantine.v3 = [{ does = equivocate-votes }]
      byzantine.v4 = [{ does = equivocate-votes }]
      """;

  private final ChaosTerminal terminal = new ChaosTerminal();

  @TempDir private Path directory;

  private Path scenario(String name, String rules) throws IOException {
    return Files.writeString(directory.resolve(name + ".conf"), TINY + rules);
  }

  @Test
  @Tag("slow")
  void onlyAFailureKeepsItsFilesAndEveryFormatHasItsEvidence() throws IOException {
    Path out = directory.resolve("out");
    JsonNode all =
        terminal.json(
            ExitCode.NO,
            "check",
            scenario("good", ""),
            scenario("bad", FORK),
            scenario("late", ""),
            "--fail-fast",
            "--out",
            out);
    String evidence =
        all.path("properties").findValues("evidence").getFirst().path(1).asString().strip();

    assertThat(evidence).matches("signature [0-9a-f]{128}");
    assertThat(all.path("runs"))
        .extracting(run -> run.path("verdict").asString())
        .containsExactly("valid", "invalid");
    assertThat(all.path("not_run").findValuesAsString("scenario")).containsExactly("late");
    assertThat(out.toFile().list())
        .containsExactlyInAnyOrder("bad-engine-seed1", "junit.xml", "result.json");
    assertThat(out.resolve("junit.xml")).content().contains("good.engine", evidence, "late.engine");
    assertThat(Path.of(all.path("report").asString())).content().contains(evidence);
    assertThat(terminal.type("show", out).out())
        .containsSubsequence(
            evidence,
            "good",
            "valid",
            "bad",
            "INVALID",
            all.path("replay").asString(),
            "late",
            "not run")
        .doesNotContain(" ok ");
  }

  @Test
  @Tag("slow")
  void aFailureThatASearchFindsRunsInPlaceOfItsFile() throws IOException {
    ScenarioSource source = new ScenarioSource("search", "# search: 2 runs\n" + TINY);
    Supplier<Property> onlyTheFile =
        () ->
            new NamedProperty("only-the-file", "The scenario has the seed of the file.") {
              @Override
              public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
                if (run.scenario().seed() != 1) {
                  findings.violation("This scenario was drawn.");
                }
              }
            };
    ChaosCatalog catalog =
        new ChaosCatalog(ChaosCatalog.builtIn().behaviors(), List.of(onlyTheFile), List.of());
    Batch batch =
        new Batch(
            catalog,
            RunDirectory.create(directory.resolve("out")),
            CheckSet.jobs(catalog, List.of(source)),
            new Batch.Options(1, false, false),
            () -> false);

    batch.run(Batch.Observer.SILENT);

    assertThat(batch.exitCode()).isEqualTo(ExitCode.NO);
    assertThat(batch.outcomes().getFirst().scenario().name()).isEqualTo("search");
    assertThat(batch.outcomes().getFirst().directory().orElseThrow().report()).exists();
  }

  @Test
  @Tag("slow")
  void aValidRunPrintsAFewLinesAndNamesItsSimulator() throws IOException {
    Path file = scenario("good", "");
    Path out = directory.resolve("out");

    terminal
        .type("run", file, "--on", "sim", "--out", out)
        .isRefused(ExitCode.USAGE, "--on engine");
    assertThat(terminal.type("run", file, "--out", out).exitsWith(0).out())
        .contains(Mode.ENGINE.words())
        .hasLineCount(7);
    assertThat(terminal.type("show", out, "--details").out()).contains("agreement");
  }

  @Test
  @Tag("slow")
  void everyScenarioOfTheSetReadsAndStatesItsTime() {
    JsonNode scenarios =
        Json.parse(
                "{\"all\":"
                    + terminal.type("check", "--list", "-o", "json").exitsWith(0).out()
                    + "}")
            .path("all");

    assertThat(scenarios.findValues("seconds"))
        .extracting(JsonNode::asInt)
        .isNotEmpty()
        .doesNotContain(0)
        .isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(CheckSet.jobs(ChaosCatalog.builtIn(), CheckSet.all()))
        .allMatch(job -> job.mode() != Mode.REAL);
    terminal.type("show", "check/" + scenarios.at("/0/name").asString()).exitsWith(0);
    terminal.type("check", "no-such-scenario").isRefused(ExitCode.USAGE, "--list");
  }

  @Test
  @Tag("slow")
  void aPipeGetsPlainLinesAlthoughTheRunRecordsNothing() throws InterruptedException {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    PrintWriter unused = new PrintWriter(new StringWriter());
    Shell pipe = new Shell(unused, unused, Map.of(), Optional.empty(), Shell.ofProcess().random());
    Scenario scenario = ChaosCatalog.builtIn().read(new ScenarioSource("quiet", ""), Set.of());

    try (RunProgress progress =
        new RunProgress(new ProgressLine(pipe), lines::add, Duration.ofMillis(1))) {
      progress.startShowingRun("quiet", scenario);
      lines.clear();
      assertThat(lines.poll(1, TimeUnit.MINUTES)).contains("quiet");
    }
  }
}

package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.cli.Cli;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChaosCommandsTest {
  private static final String TINY =
      "network.delta-starts-at = never, load.transfers-per-second = 0, end.height = 3\n";
  private static final String DUPLICATES = "faults = [{ does = duplicate }, { does = duplicate }]";

  private final ChaosTerminal terminal = new ChaosTerminal();

  public record Picky(boolean isContent) implements Property {
    public Picky() {
      this(true);
    }

    @Override
    public String name() {
      return "picky";
    }

    @Override
    public String description() {
      return "It holds unless its argument says otherwise.";
    }

    @Override
    public void atEnd(RunFacts run, PropertyFindings findings) {
      if (!isContent) {
        findings.violation("It is not content.");
      }
    }
  }

  private static Path scenario(Path directory, String rules) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "tiny", ".conf"), TINY + rules);
  }

  /** Runs the printed replay line, with another directory. */
  private JsonNode replay(JsonNode run, int exitCode, Path out) {
    List<Object> words = new ArrayList<>(List.of(run.path("replay").asString().split(" ", -1)));
    words.addAll(List.of("--out", out));
    return terminal.json(exitCode, words.subList(2, words.size()).toArray());
  }

  @Test
  @Tag("slow")
  void aValidRunLeavesItsFilesAndReplaysIdentically(@TempDir Path directory) throws Exception {
    Path out = directory.resolve("out");

    JsonNode run =
        terminal.json(
            0, "run", "--on=engine", scenario(directory, DUPLICATES), "--seed", 9, "--out", out);

    assertThat(run.path("verdict").asString()).isEqualTo("valid");
    assertThat(run.path("properties").findValuesAsString("name")).contains("agreement");
    assertThat(run.at("/fired/duplicate").asLong())
        .isPositive()
        .isEqualTo(run.at("/rules/0/fired").asLong() + run.at("/rules/1/fired").asLong());
    assertThat(Path.of(run.path("report").asString())).isRegularFile();
    assertThat(terminal.json(0, "show", out).path("fired")).isEqualTo(run.path("fired"));
    assertThat(
            DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(out.resolve("junit.xml").toFile())
                .getElementsByTagName("testcase")
                .getLength())
        .isEqualTo(1 + run.path("properties").size() + 2);
    JsonNode again = replay(run, 0, directory.resolve("again"));
    assertThat(again.path("identical").asBoolean()).isTrue();
    assertThat(again.path("seed").asLong()).isEqualTo(9);
  }

  @Test
  @Tag("slow")
  void aReplayThatLacksTheArgumentsOfAViolatedPropertySaysSo(@TempDir Path directory) {
    Path out = directory.resolve("out");
    Outcome run = ChaosRun.text(TINY).on(Mode.ENGINE).checking(() -> new Picky(false)).run(out);
    Path with = Extensions.pathOf(Picky.class);

    Cli.Outcome again =
        terminal.type("replay", out, "--with", with, "--out", directory.resolve("again"));

    assertThat(run.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(again.exitsWith(4).out()).contains("history is identical");
    assertThat(again.err()).contains("violated 'picky'", "constructor without parameters");
    assertThat(terminal.type("replay", out, "--with", with, "--check-only").exitsWith(0).err())
        .contains("violated 'picky'");
    assertThat(terminal.type("replay", out, "--out", directory.resolve("bare")).exitsWith(4).err())
        .contains("violated 'picky'");
  }

  @Test
  @Tag("slow")
  void oneAlteredVoteIsCaughtAndTheCheckChangesNothing(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("out");
    JsonNode run = terminal.json(0, "run", "--on=engine", scenario(directory, ""), "--out", out);
    Path history = out.resolve("history.jsonl");
    terminal.json(0, "replay", history, "--check-only");
    List<String> lines = new ArrayList<>(Files.readAllLines(history));
    int vote =
        IntStream.range(0, lines.size())
            .filter(i -> lines.get(i).contains("precommit") && lines.get(i).contains("\"round\":0"))
            .findFirst()
            .orElseThrow();
    lines.set(vote, lines.get(vote).replace("\"round\":0", "\"round\":1"));
    Files.write(history, lines);
    String result = Files.readString(out.resolve("result.json"));

    assertThat(terminal.json(3, "replay", out, "--check-only").path("verdict").asString())
        .isEqualTo("invalid");
    assertThat(replay(run, 4, directory.resolve("again")).path("identical").asBoolean(true))
        .isFalse();
    assertThat(Files.readAllLines(history)).isEqualTo(lines);
    assertThat(out.resolve("result.json")).hasContent(result);
  }

  @Test
  @Tag("slow")
  void severalRunsPrintTheWorstAndKeepFewFiles(@TempDir Path directory) throws IOException {
    Path idle = scenario(directory, "faults = [{ does = drop, chance = 0 }]");
    Path out = directory.resolve("out");

    JsonNode all =
        terminal.json(
            4, "run", "--on=engine", scenario(directory, ""), idle, "--runs", 2, "--out", out);

    assertThat(all.path("verdict").asString()).isEqualTo("unknown");
    assertThat(all.at("/fired/drop").asLong(-1)).isZero();
    assertThat(all.path("runs"))
        .extracting(run -> run.path("seed").asInt() + " " + run.path("report").isString())
        .containsExactly("1 true", "2 false", "1 true", "2 true");
    assertThat(all.path("report")).isEqualTo(all.at("/runs/2/report"));
    assertThat(replay(all.at("/runs/1"), 0, directory.resolve("again")).path("seed").asInt())
        .isEqualTo(2);
    terminal.type("replay", out).isRefused(2, all.path("replay").asString());
  }

  @Test
  @Tag("campaign")
  void twoEquivocatorsAreNamedAndShrunk(@TempDir Path directory) {
    JsonNode run =
        terminal.json(
            3, "run", "--on=engine", "two-equivocators", "--out", directory.resolve("out"));

    assertThat(run.path("culprits")).extracting(JsonNode::asString).containsExactly("v3", "v4");
    JsonNode small =
        terminal.json(
            3,
            "run",
            "--on=engine",
            run.path("smallest").asString(),
            "--no-shrink",
            "--out",
            directory.resolve("b"));
    assertThat(small.path("rules").size()).isLessThan(run.path("rules").size());
    assertThat(small.path("smallest").isNull()).isTrue();
  }

  @Test
  @Tag("slow")
  void nothingRunsIfAnyFileHasAnError(@TempDir Path directory) throws IOException {
    Path wrong = scenario(directory, "faults = [{ does = dorp }]\nsead = 1");
    Path signed = scenario(directory, "\nnetwork.remote-signers = [v1]");
    Path out = directory.resolve("out");

    Cli.Outcome outcome =
        terminal.type("run", "twins", wrong, signed, "twims", "--on", "both", "--out", out);

    assertThat(outcome.exitsWith(2).err().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains(wrong + ":2: ", "'drop'"),
            line -> assertThat(line).contains(wrong + ":3: ", "'seed'"),
            line -> assertThat(line).contains(signed + ":", "--on real"),
            line -> assertThat(line).contains("'twins'"));
    assertThat(out).doesNotExist();
  }

  @Test
  @Tag("slow")
  void aDirectoryWithFilesIsNotUsed(@TempDir Path directory) throws IOException {
    Path file = scenario(directory, "");

    terminal.type("run", file, "--out", directory).isRefused(2, directory.toString());

    assertThat(directory.toFile().list()).containsExactly(file.getFileName().toString());
  }

  @Test
  @Tag("slow")
  void everyListedEntryHasTheSameKeysAndAnExampleThatReads() throws IOException {
    JsonNode all =
        new JsonMapper().readTree(terminal.type("list", "-o", "json").exitsWith(0).out());
    Catalog catalog = ChaosCatalog.builtIn().names();

    assertThat(all)
        .hasSize(catalog.entries().size() + ScenarioSource.SHIPPED.size())
        .allSatisfy(
            entry -> {
              assertThat(ImmutableList.copyOf(entry.propertyNames()))
                  .isEqualTo(ImmutableList.copyOf(all.get(0).propertyNames()));
              assertThat(entry.path("description").asString()).isNotEmpty();
              assertThat(entry.path("runs_on")).isNotEmpty();
            })
        .extracting(entry -> entry.path("name").asString())
        .doesNotHaveDuplicates();
    for (CatalogEntry entry : catalog.entries()) {
      String example = String.join("\n", Entries.exampleScenario(entry));
      ScenarioReader.read(entry.name(), example, catalog, Set.copyOf(entry.runsOn()));
    }
    assertThat(terminal.type("list", "behaviours").exitsWith(0).out())
        .contains("amnesia")
        .doesNotContain("torn-write");
    terminal.type("list", "fault").isRefused(2, "'faults'");
  }

  @Test
  void aForgottenClassLeadsToItsOptionAndToNoFarFetchedName(@TempDir Path directory)
      throws IOException {
    Path file = scenario(directory, "byzantine.v4 = [{ does = usurper }]");
    for (String command : List.of("run", "show")) {
      for (Object name : List.of("usurper", file)) {
        assertThat(terminal.type(command, name).exitsWith(2).err())
            .contains("--with")
            .doesNotContain("Did you mean");
      }
    }
  }

  @Test
  void aRunSaysWhichValuesItHasChosen() {
    assertThat(terminal.type("run", "partition", "no-such-name").exitsWith(2).err())
        .contains("sides = [[v1, v2], [v3, v4]]");
  }

  @Test
  @Tag("slow")
  void theDetailsSayWhatArrivedAndWhoDisconnectedTheLiar(@TempDir Path directory)
      throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Usurper.java"),
            """
            import org.alphadelta.chaos.behavior.*;

            public final class Usurper implements Behavior {
              private boolean done;

              @Override
              public void receiving(Message message, Context context) {
                if (!done && message.block().isPresent()) {
                  done = true;
                  var lie = message.chain().forger().proposal(0, message.block().get());
                  message.chain().send("v1", lie);
                  message.chain().send("v2", lie);
                }
              }
            }
            """);
    Path file =
        scenario(
            directory,
            """
            byzantine.v4 = [{ does = usurper }]
            faults = [{ does = drop, kind = proposal, from = v4, to = v2, chance = 1 }]
            """);
    Path out = directory.resolve("out");

    assertThat(
            terminal
                .type("run", "--on=engine", file, "--with", source, "--out", out, "--details")
                .exitsWith(0)
                .out())
        .contains("2 messages, of which 1 arrived", "v1 disconnected v4 1 time")
        .contains("not-the-proposer", "from v4")
        .doesNotContain("v2 disconnected");
  }

  @Test
  @Tag("slow")
  void showsAnEntryAShippedScenarioAndAFile(@TempDir Path directory) throws IOException {
    String shipped = terminal.type("show", "everything-at-once").exitsWith(0).out();
    Path copy = Files.writeString(directory.resolve("mine.conf"), shipped);

    assertThat(terminal.type("show", copy).exitsWith(0).out()).contains("v4/equivocate-votes");
    assertThat(terminal.type("show", "partition").exitsWith(0).out()).contains("flaps-every");
    terminal.type("show", "partion").isRefused(2, "'partition'");
    terminal.type("show", scenario(directory, "sead = 1")).isRefused(2, ":2: ");
    terminal.type("show", directory).isRefused(2, "result.json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          byzantine.v4 = [{ does = mute, heights = "3-12", chain = delta }] | v4 does;only on Delta;height 3 of Delta;height 12
          faults = [{ does = partition, sides = [[v1], [v2, v3]], at.height = 8, for = 3s }] | between v1 and (v2, v3);height 8;for 3s
          faults = [{ does = partition, sides = [[v2]], one-way = true }] | v2 sends to all other nodes;until the calm
          faults = [{ does = delay, by = 70ms, kind = prevote, to = v2, rounds = "1-", chance = 0.25 }] | prevote messages to v2;rounds 1 and higher;25 %;70ms
          faults = [{ does = kill, node = v3, at { signs = precommit, by = v1 }, for = 2s }] | strikes v3;Each time that v1 sends a precommit
          operations = [{ does = rotate, node = v1 }, { does = upgrade }], faults = [{ does = drop, during = 1 }] | start of operation 1 (rotate v1);end of operation 1
          operations = [{ does = upgrade }], faults = [{ does = total-power-loss, at.step = activated, for = 2s }] | all nodes;any node reaches the step activated
          operations = [{ does = rotate, node = v1 }], faults = [{ does = pause, node = v2, at { change = 1, offset = -1 }, for = 1s }] | v2;1 block before;change 1
          """)
  void showSaysWhomARuleStrikesAndWhen(String text, String facts, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("rule.conf"), text);

    assertThat(terminal.type("show", file).exitsWith(0).out())
        .containsSubsequence(facts.split(";"));
  }

  @Test
  @Tag("campaign")
  void oneCommandRunsASourceFileAndItsReplayLineNamesTheFile(@TempDir Path directory) {
    Path source = Path.of("examples/chaos-behaviour/LatePrecommits.java").toAbsolutePath();
    Path out = directory.resolve("out");

    JsonNode run =
        terminal.json(0, "run", "late-precommits", "--on=engine", "--with", source, "--out", out);

    assertThat(run.at("/fired/late-precommits").asLong()).isPositive();
    assertThat(run.path("replay").asString()).endsWith("--with " + source);
    assertThat(replay(run, 0, directory.resolve("again")).path("identical").asBoolean()).isTrue();
  }

  @Test
  @Tag("slow")
  void aCompileErrorHasItsFileAndLine(@TempDir Path directory) throws IOException {
    Path source =
        Files.writeString(directory.resolve("Wrong.java"), "class Wrong {\n int x = y; }");

    assertThat(terminal.type("list", "--with", source).exitsWith(2).err()).contains(source + ":2:");
  }

  @Test
  @Tag("campaign")
  void aBehaviourFromAJarRunsAndItsReplayLineNamesTheJar(@TempDir Path directory)
      throws IOException {
    Path jar = ChaosTerminal.usersJar(directory);
    Path file = scenario(directory, "byzantine.v4 = [{ does = slow-prevotes }]");
    Path out = directory.resolve("out");

    JsonNode run = terminal.json(0, "run", "--on=engine", file, "--with", jar, "--out", out);

    assertThat(run.at("/fired/slow-prevotes").asLong()).isPositive();
    assertThat(replay(run, 0, directory.resolve("again")).path("identical").asBoolean()).isTrue();
    assertThat(terminal.type("replay", out).exitsWith(2).err()).contains("--with " + jar);
  }
}

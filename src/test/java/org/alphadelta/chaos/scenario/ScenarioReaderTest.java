package org.alphadelta.chaos.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioReaderTest {
  private static final String EXAMPLE =
      """
      about = "v4 shows each side another block; v3 dies with a fresh lock."
      seed = 7
      network { governors = [v1, v2, v3, v4], block-interval = 200ms }
      load.transfers-per-second = 20
      byzantine.v4 = [
        { does = equivocate, sides = [[v1], [v2, v3]], heights = "10-40" }
        { does = equivocate, sides = [[v1], [v2, v3]], heights = "10-40", chance = 0.5 }
      ]
      faults = [
        { does = partition, sides = [[v1], [v2, v3]], at.height = 20, for = 5s }
        { does = drop, kind = precommit, to = [v1, v2], heights = "25-28", rounds = "0" }
        { does = kill, node = v3, at { height = 30, signs = precommit }, for = 2s }
      ]
      calm { height = 41, at-latest = 60s }
      end { height = 50, at-most = 120s }
      expect {
        sometimes = [fork]
        evidence-against = [v4]
        after-calm { decides-within-rounds = 4, all-caught-up = 20s }
      }
      """;

  private static final String UPGRADE =
      """
      network { governors = [ann, bob], validators = 3, clustered = bob, min-block-interval = 0 }
      operations = [{ does = rotate, node = bob }, { does = upgrade, no = [v5] }, { does = join, node = j1 }]
      byzantine.eve = { does = lie, name = "first lie", at { step = activated, by = ann } }
      byzantine.ann = [{ does = twin }]
      faults = [{ does = clock-jump, node = ann-twin, by = -90m, heights = 7-, chance = 0.0001, at { change = 1, offset = -1 } }]
      """;

  private static Catalog catalog() {
    List<CatalogEntry> entries = new ArrayList<>();
    List.of(NetworkFault.values()).forEach(fault -> entries.add(fault.entry()));
    Stream.of(HostFault.values()).forEach(fault -> entries.add(fault.entry()));
    entries.add(entry("equivocate", Category.BEHAVIOUR, Set.of(Need.MEMBER)));
    entries.add(entry("twin", Category.BEHAVIOUR, Set.of(Need.GOVERNOR)));
    entries.add(entry("lie", Category.BEHAVIOUR, Set.of(Need.JOINER, Need.UPGRADE)));
    entries.add(entry("fork", Category.SOMETIMES, Set.of()));
    return new Catalog(entries);
  }

  private static CatalogEntry entry(String name, Category category, Set<Need> needs) {
    List<Parameter> sides = List.of(Parameter.optional("sides", Parameter.Type.SIDES, ""));
    return new CatalogEntry(name, category, "", "", CatalogEntry.EVERYWHERE, sides, needs);
  }

  private static Scenario read(String text) {
    return ScenarioReader.read("dir/a.conf", text, catalog());
  }

  private static List<String> problems(String text) {
    OperatorError error =
        catchThrowableOfType(
            OperatorError.class,
            () -> ScenarioReader.read("a.conf", text, catalog(), CatalogEntry.EVERYWHERE));
    assertThat(error).isNotNull();
    assertThat(error.exitCode()).isEqualTo(ExitCode.USAGE);
    return error.lines();
  }

  @Test
  void readsEveryPartOfTheExample() {
    Scenario scenario = read(EXAMPLE);

    assertThat(scenario.name()).isEqualTo("a");
    assertThat(scenario.rules())
        .extracting(Rule::id)
        .containsExactly("v4/equivocate", "v4/equivocate#2", "partition", "drop", "kill");
    Rule drop = scenario.rules().get(3);
    assertThat(drop.window())
        .isEqualTo(new Window(Optional.empty(), new Span(25, 28), new Span(0, 0)));
    assertThat(drop.arguments().list("kind")).containsExactly("precommit");
    assertThat(scenario.rules().getLast().at().orElseThrow().height()).hasValue(30);
    assertThat(scenario.calm()).contains(new Scenario.Calm(41, Duration.ofSeconds(60)));
    assertThat(scenario.expect().decidesWithinRounds()).hasValue(4);
  }

  @Test
  void theDefaultEndAndCalmLeaveRoomForEveryRule() {
    Scenario scenario = read("faults = [{ does = pause, node = v2, at.height = 70, for = 10s }]");

    assertThat(scenario.network().members()).containsExactly("v1", "v2", "v3", "v4");
    assertThat(scenario.end().height()).isEqualTo(80);
    Scenario.Calm calm = scenario.calm().orElseThrow();
    assertThat(calm.height()).isGreaterThan(70 + 50);
    assertThat(calm.atLatest()).isBetween(Duration.ofSeconds(80), scenario.end().atMost());
  }

  @Test
  void aScenarioThatJudgesTheCalmPeriodGoesOnUntilThen() {
    Scenario scenario =
        read("faults = [{ does = drop, for = 10s }], expect.after-calm.all-caught-up = 5s");

    assertThat(scenario.calm().orElseThrow().height()).isBetween(50L, scenario.end().height());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        EXAMPLE,
        UPGRADE,
        "",
        "joiners = [j1, { name = j2, chain = delta, at.height = 2 }], calm = never",
        "network { governors = 7, delta-starts-at = never }, calm.at-latest = 1h",
        "faults = [{ does = drop, name = \"drop#2\" }, { does = drop, name = drop }]"
      })
  void aWrittenScenarioReadsBackEqual(String text) {
    Scenario scenario = read(text);

    assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
  }

  @Test
  void writesNoDefaults() {
    String text = "faults = [{ does = kill, node = v3, at.height = 5 }]\nend.height = 20\n";

    assertThat(ScenarioWriter.write(read(text))).isEqualTo(text);
  }

  @Test
  void reportsAllProblemsInTheOrderOfTheirLines() {
    List<String> lines =
        problems(
            """
            sead = 7
            byzantine.v4 = [
              { does = equivokate, chance = 2 }
              { does = equivocate, sides = [[v1], [w2]] }
            ]
            end.at-most = soon
            """);

    assertThat(lines)
        .extracting(line -> line.substring(0, line.indexOf(' ')))
        .containsExactly("a.conf:1:", "a.conf:3:", "a.conf:3:", "a.conf:4:", "a.conf:6:");
    assertThat(lines.getFirst()).contains("'seed'");
    assertThat(lines.get(1)).contains("'equivocate'");
    assertThat(lines.get(3)).contains("'v2'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          governors = 7                                                 | network.governors
          network.governors = 101                                       | 100
          network.settings = ["adn.role=observer"]                      | adn.role
          network.settings = ["adn.keys.node-key-file=node.key"]        | keys
          network.governors = []                                        | network.governors
          network.governors = [v1, "../x"]                              | ../x
          network.governors = [v1, v1]                                  | v1
          network.min-block-interval = 1s                               | 200ms
          network = 4                                                   | network
          seed = null                                                   | seed
          byzantine."a/b" = []                                          | a/b
          byzantine.v5 = [{ does = equivocate }]                        | v1, v2, v3, v4
          byzantine.v4 = [{ does = drop }]                              | faults
          byzantine.v4 = [mute]                                         | does
          joiners = [j1], byzantine.v4 = [{ does = lie }]               | upgrade
          faults = [{ does = equivocate }]                              | byzantine
          faults = [{ node = v1 }]                                      | does
          faults = [{ does = kill }]                                    | node
          faults = [{ does = kill, node = v1, for = 5 }]                | unit
          faults = [{ does = power-loss, node = v1 }]                   | --on sim
          faults = [{ does = lost-disk, node = v1 }]           | --on engine
          faults = [{ does = partition, sides = [v1, v2] }]             | sides
          faults = [{ does = drop, kind = prevotes }]                   | prevote
          faults = [{ does = drop, to = [] }]                           | to
          faults = [{ does = drop, heights = "9-3" }]                   | heights
          faults = [{ does = drop, at.height = 9, heights = 3 }]        | at.height
          faults = [{ does = drop, at.step = activated }]               | upgrade
          faults = [{ does = drop, chain = new-alpha }]                 | upgrade
          faults = [{ does = drop }, { does = delay, name = drop }]     | name
          faults = [{ does = kill, node = v1, at.change = 1 }]          | operations
          network.clustered = [v1]                                | operations
          expect.sometimes = [frok]                                     | fork
          include "other.conf"                                          | include
          include url("http://127.0.0.1:1/x")                           | include
          about = ${HOME}                                               | ${
          about = }                                                     | HOCON
          """)
  void refusesWithTheLineAndAHint(String text, String hint) {
    assertThat(problems("# A comment.\n" + text))
        .singleElement()
        .asString()
        .startsWith("a.conf:2: ")
        .contains(hint);
  }

  @Test
  void refusesASecondListThatWouldReplaceTheFirst() {
    assertThat(problems("faults = [{ does = drop }]\nfaults = [{ does = delay }]"))
        .singleElement()
        .asString()
        .startsWith("a.conf:2: ");
  }

  @Test
  void refusesHugeAndDeepFiles() {
    assertThat(problems("#".repeat(ScenarioLimits.CHARACTERS + 1))).hasSize(1);
    assertThat(problems("seed = " + "[".repeat(100_000))).hasSize(1);
  }
}

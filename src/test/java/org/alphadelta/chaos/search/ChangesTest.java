package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioReader;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests scenarios whose committee changes: their files, their generator and their runs. */
class ChangesTest {
  private static final Catalog CATALOG = ChaosCatalog.builtIn().names();
  private static final Campaign CAMPAIGN = new Campaign(ScenarioGenerator.Shape.changing());

  private static Scenario read(String text) {
    return ScenarioReader.read("test", text, CATALOG);
  }

  @Test
  void generatedScenariosAreToleratedAndSurviveTheirFile() {
    List<Scenario> scenarios = LongStream.rangeClosed(1, 25).mapToObj(CAMPAIGN::scenario).toList();
    for (Scenario scenario : scenarios) {
      assertThat(Tolerance.holds(scenario)).isTrue();
      assertThat(ScenarioReader.read(scenario.name(), ScenarioWriter.write(scenario), CATALOG))
          .isEqualTo(scenario);
    }
    assertThat(scenarios.stream().flatMap(one -> one.changes().stream()).map(Change::kind))
        .contains(Change.Kind.values());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "changes = [{ does = add, node = v1 }]",
        "changes = [{ does = replace, node = v1 }]",
        "changes = [{ does = leave, node = v1 }, { does = rotate, node = v1 }]",
        "changes = [{ does = rotate, node = v1, no = [v2] }]",
        "changes = [{ does = role, node = v1 }]",
        "changes = [{ does = remove, node = v1, at.height = 3 }]",
        "network.governors = 1, changes = [{ does = leave, node = v1 }]",
        "faults = [{ does = kill, node = v1, at.change = 1 }]",
        "byzantine.v1 = [{ does = departed-key }]"
      })
  void anImpossibleChangeGetsOneLine(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOfSatisfying(OperatorError.class, e -> assertThat(e.lines()).hasSize(1));
  }

  @Test
  void aCommitteeThatShrinksMustStillTolerateItsFaults() {
    String liar = "byzantine.v4 = [{ does = mute }]\n";
    assertThat(Tolerance.holds(read(liar + "changes = [{ does = remove, node = v4 }]"))).isTrue();
    assertThat(Tolerance.holds(read(liar + "changes = [{ does = remove, node = v1 }]"))).isFalse();
  }

  @Tag("campaign")
  @Test
  void aFaultStartsAtItsDistanceFromTheChange() {
    List<Event> events = new ArrayList<>();
    Result result =
        ChaosCatalog.builtIn()
            .engine()
            .run(
                read(
                    """
        network.governors = 2
        changes = [{ does = remove, node = v1, no = [v2] }, { does = rotate, node = v2, at.height = 6 }]
        faults = [{ does = kill, node = v2, at { change = 2, offset = -1 }, for = 1s }]
        """),
                entry -> events.add(entry.event()),
                () -> false);

    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
    long deciding =
        1
            + events.stream()
                .takeWhile(event -> !(event instanceof Event.RuleStarted))
                .mapToLong(
                    event ->
                        event instanceof Event.BlockStored e && e.chain() == ChainName.ALPHA
                            ? e.block().block().height()
                            : 0)
                .max()
                .orElseThrow();
    assertThat(events)
        .filteredOn(Event.ChangeDecided.class::isInstance)
        .containsExactly(
            new Event.ChangeDecided(1, OptionalLong.empty()),
            new Event.ChangeDecided(2, OptionalLong.of(deciding + 1)));
  }

  @Tag("campaign")
  @ParameterizedTest
  @ValueSource(strings = {"turncoats.conf", "key-thief.conf"})
  void theHonestValidatorsWithstand(String file) throws IOException {
    String text =
        Resources.toString(Resources.getResource(ChangesTest.class, file), StandardCharsets.UTF_8);
    Result result = ChaosCatalog.builtIn().engine().run(read(text), entry -> {}, () -> false);
    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
  }
}

package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of flood has its own modes and needs. */
class FloodKindsTest {
  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();

  private static Scenario read(String node, String does, Set<Mode> modes) {
    String text = "byzantine.%s = [{ does = %s }]".formatted(node, does);
    return CATALOG.read(new ScenarioSource("test", text), modes);
  }

  @Test
  void theKindDecidesWhereAFloodRuns() {
    assertThat(CATALOG.supportedModes(read("v4", "flood, kind = slot-grab", Set.of(Mode.SIM))))
        .containsExactlyInAnyOrder(Mode.SIM, Mode.REAL);
    assertThat(CATALOG.supportedModes(read("x", "flood, kind = garbage", Set.of(Mode.REAL))))
        .containsExactly(Mode.REAL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x | flood, kind = slot-grab | needs a validator",
        "v4 | flood, kind = garbage | --on real",
        "v4 | flood, kind = slow-admin | adn chaos flood --kind",
        "v4 | half-open | does = flood, kind = half-open"
      })
  void aMistakeGetsOneLineThatSaysWhatToDo(String node, String does, String advice) {
    assertThatThrownBy(() -> read(node, does, Set.of(Mode.SIM)))
        .message()
        .hasLineCount(1)
        .contains(advice);
  }
}

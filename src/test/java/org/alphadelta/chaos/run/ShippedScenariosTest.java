package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedScenariosTest {
  /** Only the engine simulator cuts the power. */
  private static final List<String> SIMULATED_ONLY = List.of("rebuilt-node");

  /** Only .ci/campaign has time for it, and its link delay needs the simulator of whole nodes. */
  static final String FORTY = "forty";

  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();

  static Verdict expected(String name) {
    return name.equals("two-equivocators") ? Verdict.INVALID : Verdict.VALID;
  }

  private static Scenario read(String name) {
    return CATALOG.read(ScenarioSource.shipped(name), Set.of());
  }

  static List<String> simulated() {
    return ScenarioSource.SHIPPED.stream()
        .filter(name -> CATALOG.supportedModes(read(name)).contains(Mode.ENGINE))
        .toList();
  }

  @Test
  void everyFileIsListed() {
    assertThat(new File("src/tools/resources/chaos/scenarios").list())
        .containsExactlyInAnyOrderElementsOf(
            ScenarioSource.SHIPPED.stream().map(name -> name + ".conf").toList());
  }

  @Test
  @Tag("slow")
  void everyScenarioExplainsItselfRunsOnRealProcessesAndReadsBackEqual() {
    for (String name : ScenarioSource.SHIPPED) {
      Scenario scenario =
          CATALOG.read(
              ScenarioSource.shipped(name),
              Set.of(
                  SIMULATED_ONLY.contains(name)
                      ? Mode.ENGINE
                      : name.equals(FORTY) ? Mode.SIM : Mode.REAL));

      assertThat(scenario.about()).as(name).isNotEmpty();

      assertThat(CATALOG.read(new ScenarioSource(name, ScenarioWriter.write(scenario)), Set.of()))
          .isEqualTo(scenario);
    }
  }

  @Test
  void aLinkDelayNeedsTheSimulatorOfWholeNodes() {
    assertThat(CATALOG.supportedModes(read(FORTY))).containsExactly(Mode.SIM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"everything-at-once", "rebuilt-node", "twins", "two-equivocators"})
  @Tag("campaign")
  void theEngineGivesThePromisedVerdictForASample(String name) {
    theEngineGivesThePromisedVerdict(name);
  }

  @ParameterizedTest
  @MethodSource("simulated")
  @Tag("full")
  void theEngineGivesThePromisedVerdict(String name) {
    Result result = CATALOG.engineRunner().run(read(name), entry -> {}, () -> false);

    assertThat(result.verdict()).as(result.summary()).isEqualTo(expected(name));
  }
}

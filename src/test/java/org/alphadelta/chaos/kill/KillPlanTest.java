package org.alphadelta.chaos.kill;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioReader;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KillPlanTest {
  @Test
  void generatesAScenarioThatCanBeReplayedFromItsFile() {
    Scenario scenario = new KillPlan(40, 4, 7, 150).scenario();

    String file = ScenarioWriter.write(scenario);

    assertThat(ScenarioReader.read("kill", file, ChaosCatalog.builtIn().names()))
        .isEqualTo(scenario);
    assertThat(scenario.rules())
        .hasSize(40)
        .extracting(Rule::does)
        .containsOnly("kill", "restart-storm");
    assertThat(RealRun.refusals(scenario)).isEmpty();
  }
}

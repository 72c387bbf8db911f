package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepTimesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10   | seed = 1                    | true
          1000 | seed = 1                    | false
          1000 | faults = [{ does = delay }] | true
          """)
  void someUndisturbedNodeMustTakeAStepInTime(long fastest, String more, boolean isPrompt) {
    Scenario scenario =
        ChaosCatalog.builtIn()
            .read(new ScenarioSource("log", "life = [{ does = upgrade }], " + more), Set.of());
    MergedLog log =
        new MergedLog(
            List.of(
                new MergedLog.Line(
                    0, MergedLog.RUNNER, "INFO", MergedLog.PHASE + "Operation 1: upgrade"),
                new MergedLog.Line(0, "v1", "INFO", "governance.proposal-approved"),
                new MergedLog.Line(0, "v2", "INFO", "governance.proposal-approved"),
                new MergedLog.Line(fastest, "v1", "INFO", "upgrade.activated"),
                new MergedLog.Line(2_000, "v2", "INFO", "upgrade.activated")));

    assertThat(
            StepTimes.of(scenario, List.of("v1", "v2"), log).stream().allMatch(Event.Inspected::ok))
        .isEqualTo(isPrompt);
  }
}

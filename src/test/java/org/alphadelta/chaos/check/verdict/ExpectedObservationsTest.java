package org.alphadelta.chaos.check.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine of the cluster v1 dies. v2 complains and misses a height. */
class ExpectedObservationsTest {
  private static Scenario read(String expect, Mode mode) {
    return ChaosCatalog.builtIn()
        .read(
            new ScenarioSource(
                "a.conf",
                "network.clustered = [v1], operations = [{ does = wait }]\nexpect." + expect),
            Set.of(mode));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reports = { node = v2, condition = chain-stalled }                   | VALID
          reports = { node = v2, condition = chain-stalled, names = [v1] }     | VALID
          reports = { node = v2, condition = chain-stalled, names = [v1, v3] } | INVALID
          reports = { node = v2, condition = chain-stalled, names = [] }       | INVALID
          reports = { node = v1b, condition = chain-stalled }                  | INVALID
          never-reports = { node = v2, condition = node-stuck }                | VALID
          never-reports = { node = v2, condition = chain-stalled }             | INVALID
          never-reports = { node = v3, condition = node-stuck }                | UNKNOWN
          never-journals = { node = v3, condition = disk-slow }                | UNKNOWN
          journals = { node = v2, condition = disk-slow }                      | VALID
          journals = { node = v2, condition = chain-stalled }                  | INVALID
          journals = { node = v3, condition = disk-slow }                      | UNKNOWN
          never-journals = { node = v2, condition = chain-stalled }            | VALID
          never-journals = { node = v2, condition = disk-slow }                | INVALID
          misses-heights = [v2]                                                | VALID
          misses-heights = [v1]                                                | INVALID
          misses-heights = [v3]                                                | UNKNOWN
          names-host = { node = v1, after = 2s }                               | INVALID
          names-host = { node = v1, after = 3s }                               | VALID
          names-host = { node = v1, after = 4s }                               | UNKNOWN
          stays-live = [v2]                                                    | VALID
          stays-live = [v3]                                                    | INVALID
          stays-live = [v1b]                                                   | UNKNOWN
          """)
  void judgesWhatTheScenarioStates(String expect, Verdict verdict) {
    Scenario scenario = read(expect, Mode.SIM);
    HandMadeRun run = new HandMadeRun(Mode.SIM);
    run.clustered = List.of("v1");
    run.expecting(scenario.expect());
    run.withFault("kill", "v1");
    run.pass(10_000);
    run.add(new Event.RuleFired("kill", "v1", "kills", Optional.empty()));
    run.add(new Event.RuleStarted("kill"));
    run.pass(2_000);
    run.add(new Event.ClusterReported("v1b", List.of("v1", "v1b")));
    run.pass(1_000);
    run.add(new Event.ClusterReported("v1b", List.of("v1")));
    run.add(
        new Event.HealthReported(
            "v2",
            List.of("chain-stalled"),
            List.of(new Event.HealthReported.Blame("chain-stalled", "v1"))));
    run.add(new Event.LivenessFailed("v3", "status 503"));
    run.add(new Event.NodeStopped("v2", Event.StopCause.KILLED, ""));
    run.add(
        new Event.JournalRead(
            "v2",
            List.of(
                new Claim.Missed(ChainName.ALPHA, HandMadeRun.key("v2"), 1, 1, 1, true),
                new Claim.ConditionStarted(0, "disk-slow", "node"))));
    run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    run.add(new Event.JournalRead("v1", List.of()));

    assertThat(run.result().verdict()).as(run.result().summary()).isEqualTo(verdict);
    assertThat(
            ChaosCatalog.builtIn()
                .read(new ScenarioSource("a.conf", ScenarioWriter.write(scenario)), Set.of()))
        .isEqualTo(scenario);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reports = { node = v2, condition = chain-staled } | SIM  | chain-stalled
          reports = { node = v2 }                           | SIM  | needs 'condition'
          reports = [v2]                                    | SIM  | expected a block
          reports = { node = v2, condition = node-paused }  | SIM  | never-journals
          misses-heights = [v9]                             | SIM  | Unknown node
          """)
  void saysWhatIsWrongWithAnExpectation(String expect, Mode mode, String advice) {
    assertThatThrownBy(() -> read(expect, mode))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll("a.conf:2:", advice);
  }
}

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

class LogAuditTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      node.thread-failed a thread has failed | byzantine.v4 = [{ does = mute }] | false
      peer.bad-data x sent invalid data | byzantine.v4 = [{ does = mute }] | true
      peer.bad-data x sent invalid data | seed = 1 | false
      peer.closing closing the connection to x: misbehaved, y | seed = 1 | false
      peer.closing x: malformed, frame-unasked | faults = [{ does = duplicate }] | true
      peer.closing x: malformed, frame-unasked | faults = [{ does = drop }] | false
      peer.unreachable cannot reach x | seed = 1 | true
      storage.write-failed no space | faults = [{ does = full-disk, node = v1 }] | true
      storage.write-failed no space | faults = [{ does = full-disk, node = v2 }] | false
      """)
  void anErrorInTheLogNeedsACause(String line, String file, boolean isClean) {
    Scenario scenario = ChaosCatalog.builtIn().read(new ScenarioSource("log", file), Set.of());
    MergedLog log = new MergedLog(List.of(new MergedLog.Line(0, "v1", "WARN", line)));
    assertThat(LogAudit.of(scenario, List.of("v1"), log).stream().allMatch(Event.Inspected::ok))
        .isEqualTo(isClean);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      node.stopping now      | 1  | node.stopped told to stop                  | true
      node.stopping now      | 10 | node.stopped told to stop                  | false
      condition.started x: y | 10 | condition.ended x (node) ended after 9 s.  | true
      condition.started x: y | 10 | condition.ended x (node) ended after 50 s. | false
      peer.connected v2      | 10 | condition.ended x (node) ended after 9 s.  | false
      """)
  void aLineMustFitTheEarlierLines(String first, long seconds, String second, boolean fits) {
    Scenario scenario =
        ChaosCatalog.builtIn().read(new ScenarioSource("log", "seed = 1"), Set.of());
    MergedLog log =
        new MergedLog(
            List.of(
                new MergedLog.Line(0, "v1", "INFO", "node.starting adn"),
                new MergedLog.Line(0, "v1", "INFO", first),
                new MergedLog.Line(1_000 * seconds, "v1", "INFO", second)));
    assertThat(NodeAudit.flaw(() -> new LogClaims(scenario, "v1", List.of()).check(log)).isEmpty())
        .isEqualTo(fits);
  }
}

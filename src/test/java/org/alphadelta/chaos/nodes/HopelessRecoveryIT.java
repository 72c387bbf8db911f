package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runner tries a recovery that no runbook promises, says what happened, and blames no node. */
@Tag("simulated")
@Tag("full")
@ResourceLock(Simulated.SANDBOX)
class HopelessRecoveryIT {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      1 | {does=wait}, {does=lose-disk, node=v1}                       | exited with code 2
      1 | {does=backup, node=v1}, {does=wait}, {does=restore, node=v1} | but it has signed height
      2 | {does=replace, node=v2, with=n1}, {does=lose-disk, node=v2}  | exited with code 3
      """)
  void endsAsAMistakeWithTheCommandsAnswer(int governors, String scenario, String answer) {
    Result result =
        ChaosRun.text(
                "network {governors=%s, relays=false}, operations=[%s]"
                    .formatted(governors, scenario))
            .assertVerdict(Verdict.UNKNOWN);

    assertThat(result.operations().getLast().outcome()).isEqualTo("mistaken");
    assertThat(result.operations().getLast().reason()).contains(answer);
  }
}

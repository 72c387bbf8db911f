package org.alphadelta.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterVerdictTest {
  @Test
  void countsEachKindOfFaultAndTheTimesOfTakeOvers() {
    ClusterVerdict verdict =
        new ClusterVerdict(
            18, List.of(MachineFault.values()), 0, 0, List.of(9L, 3L, 4L, 5L), 7, true, List.of());

    assertThat(verdict.ok()).isTrue();
    assertThat(verdict.json())
        .hasToString(
            "{\"rounds\":18,\"kills\":1,\"pauses\":1,\"partitions\":3,\"database_restarts\":1,"
                + "\"database_restores\":2,\"failovers\":2,\"double_signatures\":0,"
                + "\"lost_blocks\":0,\"takeovers\":4,\"takeover_ms\":{\"p50\":4,\"max\":9},"
                + "\"missed_heights\":7,\"resumed\":true}");
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0, 0, true, ''",
    "1, 1, 0, true, ''",
    "1, 0, 1, true, ''",
    "1, 0, 0, false, ''",
    "1, 0, 0, true, v2 ended"
  })
  void isNotOkWithAnythingWrong(
      int planned, int doubles, int lost, boolean resumed, String problem) {
    assertThat(
            new ClusterVerdict(
                    planned,
                    List.of(MachineFault.KILL),
                    doubles,
                    lost,
                    List.of(),
                    0,
                    resumed,
                    problem.isEmpty() ? List.of() : List.of(problem))
                .ok())
        .isFalse();
  }

  @Test
  void everyFaultComesOnceBeforeAnyComesAgain() {
    List<MachineFault> faults = List.of(MachineFault.KILL, MachineFault.PAUSE, MachineFault.CLOCK);
    List<MachineFault> order =
        new ClusterPlan(7, 1, faults, Duration.ofSeconds(30), 300, true, Path.of("homes")).order();

    assertThat(order).hasSize(7);
    assertThat(order.subList(0, 3)).containsExactlyInAnyOrderElementsOf(faults);
    assertThat(order.subList(3, 6)).containsExactlyInAnyOrderElementsOf(faults);
  }
}

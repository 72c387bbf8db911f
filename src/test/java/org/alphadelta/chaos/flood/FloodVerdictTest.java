package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.flood.FloodVerdict.Pace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NotInMainnetBuild
class FloodVerdictTest {
  private static final FloodKind KIND = FloodKind.BLOCKS_REQUESTS;
  private static final int HANDLED = 10 * KIND.load().minHandledPerSecond();

  @ParameterizedTest
  @CsvSource({
    "0, 8, 4, 7.2, 399, 29.9, 4999, ''",
    "0, 1, 0.1, 0.1, 399, 29.9, 4999, ''",
    "-1, 8, 4, 7.2, 399, 29.9, 4999, handled",
    "0, 0, 4, 7.2, 399, 29.9, 4999, before",
    "0, 8, 0, 7.2, 399, 29.9, 4999, during",
    "0, 8, NaN, 7.2, 399, 29.9, 4999, during",
    "0, 8, 4, 0, 399, 29.9, 4999, after",
    "0, 8, 4, 7.2, 400, 29.9, 4999, resident_mb",
    "0, 8, 4, 7.2, 0, 29.9, 4999, resident_mb",
    "0, 8, 4, 7.2, 399, 30, 4999, joiner_seconds",
    "0, 8, 4, 7.2, 399, 29.9, 5000, status_ms"
  })
  void namesTheSafetyLimitThatIsExceeded(
      int more,
      double before,
      double during,
      double after,
      long resident,
      double joiner,
      long status,
      String problem) {
    Pace pace = new Pace(8, before, during, after);
    FloodVerdict verdict =
        new FloodVerdict(KIND, 3, 10, HANDLED + more, pace, resident, joiner, status, List.of());

    assertThat(verdict.hasPassed(false)).isEqualTo(problem.isEmpty());
    assertThat(verdict.problems())
        .hasSize(problem.isEmpty() ? 0 : 1)
        .allSatisfy(text -> assertThat(text).startsWith(problem + ":"));
  }

  @ParameterizedTest
  @CsvSource({
    "16, 4, 7.2, ''",
    "16.1, 4, 7.2, before",
    "16, 3.9, 7.2, during",
    "16, 4, 7.1, after"
  })
  void namesTheBlockRateThatIsTooLow(double initial, double during, double after, String miss) {
    assertThat(new Pace(initial, 8, during, after).describeShortfalls())
        .hasSize(miss.isEmpty() ? 0 : 1)
        .allSatisfy(text -> assertThat(text).startsWith(miss + ":"));
  }

  @Test
  void onlyThePaceIsOptional() {
    assertThat(verdict(1).hasPassed(true)).isFalse();
    assertThat(verdict(1).hasPassed(false)).isTrue();
    assertThat(verdict(8, "a node exited").hasPassed(false)).isFalse();
  }

  @Test
  void reportsAllMeasurementsInOneDocument() {
    assertThat(FloodVerdict.toJson(List.of(verdict(7.123)), true))
        .hasToString(
            "{\"kinds\":[{\"kind\":\"blocks-requests\",\"ok\":true,\"handled\":"
                + HANDLED
                + ",\"before\":8.0,\"during\":7.12,\"after\":8.0,\"resident_mb\":300,"
                + "\"joiner_seconds\":2.5,\"status_ms\":12,\"pace_ok\":true}]}");
  }

  private static FloodVerdict verdict(double during, String... problems) {
    return new FloodVerdict(
        KIND, 3, 10, HANDLED, new Pace(8, 8, during, 8), 300, 2.5, 12, List.of(problems));
  }
}

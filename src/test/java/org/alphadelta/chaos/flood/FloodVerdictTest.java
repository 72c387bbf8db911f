package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NotInMainnetBuild
class FloodVerdictTest {
  private static final int HANDLED = 10 * FloodKind.BLOCKS_REQUESTS.leastPerSecond();

  @ParameterizedTest
  @CsvSource({
    "0, 8, 4, 7.2, 399, 29.9, 4999, ''",
    "-1, 8, 4, 7.2, 399, 29.9, 4999, handled",
    "0, 0, 4, 7.2, 399, 29.9, 4999, before",
    "0, 8, 3.9, 7.2, 399, 29.9, 4999, during",
    "0, 8, 4, 7.1, 399, 29.9, 4999, after",
    "0, 8, 4, 7.2, 400, 29.9, 4999, resident_mb",
    "0, 8, 4, 7.2, 0, 29.9, 4999, resident_mb",
    "0, 8, 4, 7.2, 399, 30, 4999, joiner_seconds",
    "0, 8, 4, 7.2, 399, 29.9, 5000, status_ms"
  })
  void eachLimitIsNamedWhenItDoesNotHold(
      int more,
      double before,
      double during,
      double after,
      long resident,
      double joiner,
      long status,
      String problem) {
    FloodVerdict verdict =
        new FloodVerdict(
            FloodKind.BLOCKS_REQUESTS,
            10,
            HANDLED + more,
            before,
            during,
            after,
            resident,
            joiner,
            status,
            List.of());

    assertThat(verdict.ok()).isEqualTo(problem.isEmpty());
    assertThat(verdict.problems())
        .hasSize(problem.isEmpty() ? 0 : 1)
        .allSatisfy(text -> assertThat(text).startsWith(problem + ": found "));
  }

  @Test
  void allKindsAreOneDocument() {
    FloodVerdict verdict =
        new FloodVerdict(
            FloodKind.BLOCKS_REQUESTS, 10, HANDLED, 8, 7.123, 8, 300, 2.5, 12, List.of());

    assertThat(FloodVerdict.json(List.of(verdict)))
        .hasToString(
            "{\"kinds\":[{\"kind\":\"blocks-requests\",\"ok\":true,\"handled\":"
                + HANDLED
                + ",\"before\":8.0,\"during\":7.12,\"after\":8.0,\"resident_mb\":300,"
                + "\"joiner_seconds\":2.5,\"status_ms\":12}]}");
  }
}

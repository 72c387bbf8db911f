package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.flood.FloodPlan;
import org.alphadelta.chaos.flood.FloodRun;
import org.alphadelta.chaos.flood.FloodVerdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs every flood kind against real nodes. {@code -Dflood.seconds=N} sets the duration of each
 * kind.
 */
@NotInMainnetBuild
@Isolated
@Tag("full")
class FloodIT {
  private static final int SECONDS = Integer.getInteger("flood.seconds", 15);

  @TempDir private Path directory;

  @Test
  void floodedValidatorsKeepTheirBlockRateAndMemoryBudgetAndServeClients() throws Exception {
    FloodPlan plan =
        new FloodPlan(List.of(FloodKind.values()), SECONDS, 1, 200, directory.resolve("homes"));

    List<FloodVerdict> verdicts = new FloodRun(plan, false, System.err::println).run();

    assertThat(verdicts).hasSameSizeAs(plan.kinds());
    assertThat(verdicts)
        .allSatisfy(
            verdict -> {
              assertThat(verdict.problems()).describedAs("%s", verdict).isEmpty();
              assertThat(verdict.pace().misses()).describedAs("%s", verdict).isEmpty();
            });
  }
}

package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@NotInMainnetBuild
@Tag("full")
@ResourceLock(Simulated.SANDBOX)
class RivalProposalsIT {
  @Test
  void correctNodesGetThroughTheScenario(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    Result result = RivalProposals.run(List.of(), directory);

    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
  }
}

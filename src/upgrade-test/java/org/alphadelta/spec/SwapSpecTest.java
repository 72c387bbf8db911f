package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks {@code spec/Swap.tla} with TLC, and replays its traces against the rules and files of
 * nodes.
 */
@Tag("campaign")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class SwapSpecTest {
  @TempDir Path scratch;

  @Test
  void theSmallModelHoldsAndTheCodeFollowsItToEveryGoal() throws Exception {
    List<TlaValue> states = new Tlc(scratch, "Swap", "Small").witnesses();

    assertThat(SpecReplay.missedGoals(states)).isEmpty();
    SpecReplay.all(states, SwapReplay::new);
  }

  @Test
  @Tag("full")
  void theCodeFollowsRandomWalksThroughEveryAction() throws Exception {
    List<TlaValue> states =
        new Tlc(scratch, "Swap", "Walks").walks(Integer.getInteger("spec.walks", 6), 110);

    assertThat(SpecReplay.all(states, SwapReplay::new))
        .containsOnly(
            "Init",
            "SourceBlock",
            "TargetBlock",
            "Sync",
            "Mark",
            "Step",
            "Inherit",
            "Close",
            "Crash");
  }
}

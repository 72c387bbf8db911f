package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@code spec/Voting.tla} with TLC, and replays its traces against the ledger. */
@Tag("campaign")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class VotingSpecTest {
  @TempDir Path scratch;

  @Test
  void theSmallModelHoldsAndTheCodeFollowsItToEveryGoal() throws Exception {
    List<TlaValue> states = new Tlc(scratch, "Voting", "Small").witnesses();

    assertThat(SpecReplay.missedGoals(states)).isEmpty();
    SpecReplay.all(states, first -> new VotingReplay());
  }

  @Test
  @Tag("full")
  void theCodeFollowsRandomWalksThroughEveryAction() throws Exception {
    List<TlaValue> states =
        new Tlc(scratch, "Voting", "Walks").walks(Integer.getInteger("spec.walks", 15), 70);

    assertThat(SpecReplay.all(states, first -> new VotingReplay()))
        .containsOnly("Init", "Propose", "Withdraw", "Vote", "Report", "Diverge", "NextBlock");
  }
}

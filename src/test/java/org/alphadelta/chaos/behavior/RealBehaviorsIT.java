package org.alphadelta.chaos.behavior;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the attacks on consensus inside real nodes. */
@Tag("full")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RealBehaviorsIT {
  /** Two turns as the proposer, so that a node that is briefly behind still gets one. */
  private static final int HEIGHTS_EACH = 8;

  @TempDir Path directory;

  @Test
  void everyBehaviourFiresAndTheHonestValidatorsWithstandIt() {
    List<String> names = SimulatedBehaviorsTest.names().toList();
    StringBuilder rules = new StringBuilder();
    for (int i = 0; i < names.size(); i++) {
      int first = 5 + i * HEIGHTS_EACH;
      rules.append(
          "{ does = "
              + names.get(i)
              + ", heights = \""
              + first
              + "-"
              + (first + HEIGHTS_EACH - 1)
              + "\" }\n");
    }

    ChaosRun.text("expect.evidence-against = [v4]\nbyzantine.v4 = [\n" + rules + "]")
        .on(Mode.REAL)
        .assertValid();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{ does = equivocate-proposals }, { does = equivocate-votes }]",
        "{ does = equivocate-votes }"
      })
  void twoOfFourForkTheChainAndAreBothNamed(String rules) {
    Outcome outcome =
        ChaosRun.text("byzantine { v3 = " + rules + ", v4 = " + rules + " }")
            .on(Mode.REAL)
            .run(directory);

    assertThat(outcome.result().violated())
        .extracting(Result.PropertyResult::name)
        .contains("agreement");
    assertThat(outcome.culprits()).containsExactly("v3", "v4");
  }

  @Test
  void theExampleBehaviourRunsFromItsJar() {
    UsersJarTest.example(directory).on(Mode.REAL).assertValid();
  }
}

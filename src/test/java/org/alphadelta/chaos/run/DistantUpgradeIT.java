package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The means of the scenario {@code forty}, on a network that is small enough for a test. */
@Tag("simulated")
@ResourceLock(Simulated.SANDBOX)
@Tag("full")
class DistantUpgradeIT {
  private static final long DELAY_MILLIS = 100;

  /** One after the other, five voters would need at least five blocks. */
  @Test
  void operatorsVoteSideBySideAndTheResultSaysWhatTheUpgradeCost() {
    Result.Costs costs =
        ChaosRun.text(
                """
                network { governors = 5, relays = false, link-delay = %sms, parameters.voting-period = 4 }
                operations = [{ does = upgrade, min-governors = 5 }]
                expect.operations = done
                """
                    .formatted(DELAY_MILLIS))
            .assertValid()
            .costs();

    assertThat(costs.pauses())
        .map(Result.Pause::chain)
        .containsExactly(ChainName.NEW_ALPHA, ChainName.NEW_DELTA);
    // The last block of a source chain needs a proposal, prevotes and precommits.
    assertThat(costs.pauses()).allMatch(pause -> pause.millis() >= 3 * DELAY_MILLIS);
    assertThat(costs.traffic())
        .hasSize(5)
        .allMatch(node -> node.sentBytes() > 0 && node.receivedBytes() > 0);
    assertThat(costs.sentences()).hasSize(2);
  }
}

package org.alphadelta.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates clustered validators whose machines share one database. */
@Tag("campaign")
class ClusterSimulationTest {
  private static Campaign.Result run(int seeds, boolean split) {
    return new Campaign(
            new Campaign.Seeds(split ? 6 : 130, seeds, true),
            40,
            Engines.REAL,
            split,
            EventLog.NONE)
        .run();
  }

  @Test
  void noFaultOfMachinesOrDatabaseMakesAValidatorSignTwice() {
    Campaign.Result result = run(2, false);
    assertThat(result.bad()).isEmpty();
    assertThat(result.takeovers()).isGreaterThan(50);
  }

  @Test
  void anUpgradeIsDeterministic() {
    Campaign.Result result = run(2, true);
    assertThat(result.bad()).isEmpty();
    assertThat(result.splits()).isPositive();
    assertThat(run(2, true).traceHash()).isEqualTo(result.traceHash());
  }
}

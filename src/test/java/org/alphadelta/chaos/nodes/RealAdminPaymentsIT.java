package org.alphadelta.chaos.nodes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.harness.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The planned moves of src/test/scenarios/clusters/admin-payments.conf, on real processes and a
 * real database.
 */
@Tag("full")
@NotInMainnetBuild
class RealAdminPaymentsIT {
  private static final String SCENARIO =
      """
      network { governors = 1, clustered = [v1], relays = false, block-interval = 1500ms, min-block-interval = 1s }
      load.transfers-per-second = 0
      operations = [{ does = pay, node = v1, admin = true }, %s { does = settle }]
      expect.sometimes = [paid-by-validator]
      """;

  @Test
  void eachAcceptedPaymentIsMadeOnceThroughEightMoves() {
    assumeTrue(Postgres.programs().isPresent(), "PostgreSQL is installed");
    String moves = "{ does = fail-over, node = v1, fault = seat-move },".repeat(8);

    ChaosRun.text(SCENARIO.formatted(moves)).on(Mode.REAL).assertValid();
  }
}

package org.alphadelta.chaos.real;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.harness.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of four validators runs on two machines, and has rotated its key. */
@Tag("full")
@NotInMainnetBuild
class RotatedClusterIT {
  @Test
  void aHolderThatIsCutOffFromItsPeersLosesTheSeat() {
    assumeTrue(Postgres.programs().isPresent(), "no PostgreSQL is installed");
    ChaosRun.text(
            """
    network.clustered = [v1]
    life = [
      { does = rotate, node = v1 }
      { does = fail-over, node = v1, fault = move }
      { does = fail-over, node = v1, fault = peers-cut }
    ]
    """)
        .on(Mode.REAL)
        .assertValid();
  }
}

package org.alphadelta.cluster;

import static org.alphadelta.cluster.OnSimulatedCluster.adn;
import static org.alphadelta.harness.ProposedUpgrade.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The planned moves of {@link AdminPaymentsIT}, on real processes and a real database. */
@Tag("full")
@NotInMainnetBuild
class RealAdminPaymentsIT extends OnPostgres {
  @TempDir private Path directory;

  @Test
  void eachAcceptedPaymentIsMadeOnceThroughEightMoves() throws IOException {
    try (LiveNetwork network =
        LiveNetwork.found(directory, 1, List.of(), AdminPaymentsIT.SLOW_BLOCKS)) {
      LiveMember m1 = network.members().getFirst();
      LiveMember m2 =
          OnSimulatedCluster.addMachine(m1, directory.resolve("v1b"), any -> server().port());
      network.start(m1);
      await("both chains start", () -> m1.height(ChainKind.DELTA) > 0);
      network.start(m2);
      await("m2 follows", () -> m2.height(ChainKind.DELTA) > 0);

      Payroll payroll = new Payroll(m1, m2);
      String ready = "SELECT bool_and(trouble = '' AND joined) FROM adn.machine";
      for (int move = 0; move < 8; move++) {
        int goal = payroll.accepted() + 20;
        await("payments", () -> payroll.accepted() >= goal);
        await("a ready standby", () -> server().query(ready).equals("t"));
        adn(m1, "cluster seat move %s", move % 2 == 0 ? "m2" : "m1");
      }
      payroll.assertPaidOnce(m1, network.pair().network());
    }
  }
}

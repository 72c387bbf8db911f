package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.OnSimulatedCluster.await;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two main attacks of {@link HostileDatabaseIT}, on real processes. */
@Tag("full")
@NotInMainnetBuild
class RealHostileDatabaseIT extends OnPostgres {
  @TempDir private Path directory;

  @Test
  void neitherAFileNorAVoteIsPlanted() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, new ChainTiming(500, 1_000))) {
      LiveMember m1 = network.members().getFirst();
      LiveMember m2 =
          OnSimulatedCluster.addMachine(m1, directory.resolve("v1b"), any -> server().port());
      network.start(m1);
      await("both chains start", 90, () -> m1.height(ChainKind.DELTA) > 0);
      network.start(m2);
      await("m2 follows", 90, () -> m2.height(ChainKind.DELTA) > 0);
      Intrusion intruder = new Intrusion(server(), network, m1, m2);
      intruder.awaitRepaired();

      intruder.plantsNoFile();
      intruder.castsNoVote();
    }
  }
}

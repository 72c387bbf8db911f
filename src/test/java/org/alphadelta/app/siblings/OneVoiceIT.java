package org.alphadelta.app.siblings;

import static org.alphadelta.harness.ProposedUpgrade.await;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machines of one validator run consensus side by side. */
@Simulated
class OneVoiceIT {
  @TempDir private Path directory;

  @Test
  void theChainGoesOnWithoutTheFirstMachine() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 3, 500);
    LiveCluster cluster = LiveCluster.form(network, network.members().getFirst(), 2);
    LiveMember peer = network.members().getLast();
    network.members().forEach(network::start);
    network.start(cluster.machine(1));
    await("blocks", () -> cluster.machine(1).newestHeight() > 10);

    network.kill(cluster.machine(0));

    await("more blocks", () -> peer.newestHeight() > 30);
  }
}

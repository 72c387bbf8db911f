package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a validator that receives no blocks while two of the three other members announce an
 * upgrade.
 */
@NotInMainnetBuild
@Simulated
class StaleIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void aNodeThatDoesNotKnowTheActivationHeightIsFlaggedStaleBeforeIt() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 4, 1_000)) {
      LiveMember node = network.members().getFirst();
      network.start(node);
      assertThat(Waiting.until(PATIENCE, () -> node.height(ChainKind.DELTA) == 0)).isTrue();
      try (WireClient one = dial(network, 1);
          WireClient two = dial(network, 2);
          WireClient wrong = dial(network, 3)) {
        wrong.send(new PeerMessage.UpgradeScheduled(76));
        one.send(new PeerMessage.UpgradeScheduled(77));
        two.send(new PeerMessage.UpgradeScheduled(77));

        assertThat(Waiting.until(PATIENCE, () -> stalePeers(node) == 1)).isTrue();
        assertThat(OperatorCommands.status(node.home()))
            .containsPattern("height 77, .*STALE")
            .contains("3, STALE: 127.0.0.1");
      }
    }
  }

  private static int stalePeers(LiveMember node) {
    return node.status().map(status -> status.stalePeers().size()).orElse(0);
  }

  private static WireClient dial(LiveNetwork network, int index) throws IOException {
    LiveMember member = network.members().get(index);
    int port = network.members().getFirst().p2pPort();
    return WireClient.dial(
        port, network.pair(), member.nodeKeys(), Optional.of(member.validatorKeys()));
  }
}

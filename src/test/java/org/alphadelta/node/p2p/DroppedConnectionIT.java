package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.harness.Relay;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Scope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The node with the greater node key dials through a NAT, which drops the connection silently. The
 * test waits for less than the nodes' silence timeout, so that timeout cannot help.
 */
class DroppedConnectionIT {
  private static final ListeningNode.Patience TIMEOUTS =
      new ListeningNode.Patience(Duration.ofSeconds(20), ListeningNode.PATIENCE.plusSeconds(5));

  @TempDir private Path home;

  @Test
  void theListenerTakesTheNewConnectionOfADialerThatHasNoticed() throws IOException {
    reconnects(dead -> dead.close(GoodbyeReason.STOPPING, "the NAT has reset this side"));
  }

  @Test
  @Tag("full")
  void theDialerDialsAgainWhenNeitherSideIsTold() throws IOException {
    reconnects(dead -> {});
  }

  private void reconnects(Consumer<PeerConnection> atTheDialer) throws IOException {
    try (Relay nat = Relay.to(1);
        ListeningNode one = behind(nat);
        ListeningNode other = behind(nat)) {
      boolean greater = one.nodeKey.publicKey().compareTo(other.nodeKey.publicKey()) > 0;
      ListeningNode dialer = greater ? one : other;
      ListeningNode listener = greater ? other : one;
      nat.redirect(listener.port);
      dialer.peers.tell(
          new Peers.Serve(
              ListeningNode.PAIR.id(), Scope.FULL, true, ListeningNode.MEMBERS, List.of()));
      PeerConnection dialed = connectionOf(dialer, List.of());
      PeerConnection accepted = connectionOf(listener, List.of());

      nat.stallExistingConnections();
      atTheDialer.accept(dialed);

      assertThat(connectionOf(listener, List.of(accepted)).nodeKey()).isEqualTo(accepted.nodeKey());
      assertThat(connectionOf(dialer, List.of(dialed)).nodeKey()).isEqualTo(dialed.nodeKey());
    }
  }

  private ListeningNode behind(Relay nat) {
    return new ListeningNode(home, TIMEOUTS, List.of(new ListenAddress(nat.host(), nat.port())));
  }

  /** Waits until the node has exactly one connection, which is not among {@code dead}. */
  private static PeerConnection connectionOf(ListeningNode node, List<PeerConnection> dead) {
    return await()
        .atMost(ListeningNode.PATIENCE)
        .until(node::connections, all -> all.size() == 1 && !dead.contains(all.getFirst()))
        .getFirst();
  }
}

package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.WireMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A validator tries to take all connection slots of a node's peer layer, over real sockets. */
@Tag("campaign")
class SlotGrabTest {
  private static final int NEWCOMERS = 6;

  @Test
  void anObserverStaysAndNewcomersGetInWhileAValidatorClaimsAllSlots(@TempDir Path home)
      throws IOException {
    try (ListeningNode node = new ListeningNode(home, ListeningNode.Patience.USUAL)) {
      Dialer observer = node.outsider("127.0.9.1");
      assertServed(observer);
      try (FloodBurst unused = grab(node)) {
        await("the record has made the idle connections a named sentry's")
            .atMost(ListeningNode.PATIENCE)
            .until(
                () -> count(node, peer -> !peer.standing().sentryRole().namedBy().isEmpty()) > 50);

        for (int i = 0; i < NEWCOMERS; i++) {
          assertServed(node.outsider("127.0.10." + (1 + i)));
        }
        assertThat(node.report().full())
            .hasValueSatisfying(
                usage -> assertThat(usage.largestSubnet()).isGreaterThan(NEWCOMERS));

        await("the sentry has agreed, and has exceeded its validator's share")
            .atMost(ListeningNode.PATIENCE)
            .until(() -> node.report().exhausted().contains(Actors.v(4)));
        assertServed(observer);
        assertThat(count(node, peer -> peer.address().startsWith("127.0.10.")))
            .isEqualTo(NEWCOMERS);
      }
    }
  }

  private static FloodBurst grab(ListeningNode node) {
    FloodTarget target =
        new FloodTarget(ListeningNode.PAIR, Actors.pair(4), Actors.v(1), () -> 0, 1);
    Victim victim =
        new Victim(
            "v1",
            new InetSocketAddress("127.0.0.1", node.port),
            Optional.empty(),
            Optional.empty());
    return new FloodBurst(target, List.of(victim), FloodKind.SLOT_GRAB, new FloodSlots(target));
  }

  private static long count(ListeningNode node, Predicate<PeerConnection> wanted) {
    return node.connections().stream().filter(wanted).count();
  }

  private static void assertServed(Dialer peer) throws IOException {
    peer.send(new PeerMessage.Ping(7));
    WireMessage answer;
    do {
      answer = peer.read();
    } while (!(answer instanceof PeerMessage.Pong || answer instanceof PeerMessage.Goodbye));
    assertThat(answer).isEqualTo(new PeerMessage.Pong(7));
  }
}

package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who gets into a node whose four connection slots are taken, over real sockets. */
@Tag("slow")
class FullNodeTest {
  private static final int SLOTS = 4;

  /** The node's clock runs at a tenth of the speed, so that no peer has had its time. */
  private final long startNanos = System.nanoTime();

  private final Path homes;
  private final ListeningNode node;

  FullNodeTest(@TempDir Path homes) {
    this.homes = homes;
    MonotonicClock slow = () -> (System.nanoTime() - startNanos) / 10;
    this.node =
        new ListeningNode(
            Pairs.machine(
                homes.resolve("full"), Pairs.pins(ListeningNode.PAIR), Optional.of(Actors.pair(1))),
            new ListeningNode.Patience(Duration.ofMinutes(10), Duration.ofMinutes(10)),
            List.of(new ListenAddress("127.0.0.1", 1)),
            PeerInterceptor.NONE,
            usual ->
                Records.with(
                    Records.with(usual, "ticks", slow),
                    "memory",
                    new HeapShare(300L << 20, 40, SLOTS)),
            Actors.pair(20));
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
  }

  @Test
  void aRefusedObserverAndTheFullNodeBothSaySo() throws IOException {
    for (int i = 0; i < SLOTS; i++) {
      node.outsider("127.0.0.1");
      node.next(PeerConnection.Opened.class);
    }
    try (ListeningNode observer =
        new ListeningNode(
            homes.resolve("observer"),
            ListeningNode.Patience.USUAL,
            List.of(new ListenAddress("127.0.0.1", node.port)))) {
      observer.serve(observer.chain.getRef(), true);
      await().atMost(ListeningNode.PATIENCE).until(() -> observer.report().fullPeers() == 1);
    }
    assertThat(node.report().full()).contains(new SlotUsage(0, SLOTS, SLOTS));
  }

  @Test
  void aSentryGetsInThoughItAgreesOnlyAfterItsHandshake() throws IOException {
    KeyPair key = Actors.pair(21);
    Endpoint endpoint =
        new Endpoint(
            NetworkId.TESTNET,
            Actors.v(2),
            Actors.v(2),
            Optional.empty(),
            1,
            List.of(new Endpoint.Sentry(key.publicKey(), new ListenAddress("127.0.0.1", 9))));
    Dialer witness = node.member(3);
    node.next(PeerConnection.Opened.class);
    Dialer gossiper = node.member(4);
    gossiper.send(
        new GenesisMessage.Endpoints(List.of(SignedEndpoint.sign(endpoint, Actors.pair(2)))));
    while (witness.read(GenesisMessage.Endpoints.class).endpoints().stream()
        .noneMatch(one -> one.endpoint().equals(endpoint))) {
      // The node passes the record on once it has stored it.
    }
    node.outsider("127.0.0.1");
    node.outsider("127.0.0.1");
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().size() == SLOTS);

    try (WireClient sentry =
        WireClient.dial(node.port, ListeningNode.PAIR.id(), key, Optional.empty())) {
      sentry.send(new Routes(List.of(Actors.v(2)), List.of(), List.of(), List.of()));

      await("an untrusted peer has given way")
          .atMost(ListeningNode.PATIENCE)
          .until(() -> node.report().full().equals(Optional.of(new SlotUsage(3, 1, 1))));
      assertThat(node.connections()).anyMatch(peer -> peer.guardedMembers().contains(Actors.v(2)));
    }
  }

  @Test
  void aValidatorsStalledTunnelsKeepNoNewcomerFromItsHandshake() throws IOException {
    Dialer validator = node.member(2);
    validator.read(PeerMessage.Recognition.class);
    for (int i = 1; i < SLOTS; i++) {
      node.member(2).read(PeerMessage.Recognition.class);
    }
    for (int i = 0; i < Handshakes.BURST_OF_KNOWN; i++) {
      validator.send(new TunnelMessage.TunnelOpen(2L * i + 1, Actors.v(1), false));
    }
    // The node refuses this tunnel after it has taken all others.
    long unroutable = 2L * Handshakes.BURST_OF_KNOWN + 1;
    validator.send(new TunnelMessage.TunnelOpen(unroutable, Actors.v(3), false));
    assertThat(validator.read(TunnelMessage.TunnelClose.class).id()).isEqualTo(unroutable);

    Dialer newcomer = node.outsider("127.0.5.1");

    await()
        .atMost(ListeningNode.PATIENCE)
        .until(
            () ->
                node.connections().stream()
                    .anyMatch(peer -> peer.nodeKey().equals(newcomer.nodeKey.publicKey())));
  }
}

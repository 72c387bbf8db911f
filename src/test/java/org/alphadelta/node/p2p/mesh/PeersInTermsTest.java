package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.alphadelta.Records;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.SharedBlocks;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.PeerMessage.Recognition;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby takes and loses the seat, over real sockets. Its clock stands, so no backoff ends. */
@Tag("slow")
class PeersInTermsTest {
  private static final String HERE = "127.0.0.1";

  private final NodeEnvironment machine;
  private final ListeningNode other;
  private final ListeningNode node;

  PeersInTermsTest(@TempDir Path homes) {
    machine =
        Pairs.machine(
            homes.resolve("own"), Pairs.pins(ListeningNode.PAIR), Optional.of(Actors.pair(4)));
    other = new ListeningNode(homes.resolve("other"), ListeningNode.Patience.USUAL, List.of());
    node =
        new ListeningNode(
            machine,
            ListeningNode.Patience.USUAL,
            List.of(new ListenAddress(HERE, other.port)),
            PeerInterceptor.NONE,
            usual ->
                Records.with(
                    Records.with(
                        usual, "advertised", Optional.of(new ListenAddress("127.0.0.77", 1))),
                    "ticks",
                    (MonotonicClock) () -> 0),
            Actors.pair(20));
    standBy();
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    other.close();
  }

  private void hold(BooleanSupplier isHeld) {
    var tenure =
        new Term.Tenure(new NodeEvent.SeatTaken("m1", 1, "test"), SharedBlocks.NONE, isHeld);
    node.peers.tell(
        new Peers.SignFor(Optional.of(ListeningNode.term(machine, Optional.of(tenure)))));
  }

  private void standBy() {
    node.peers.tell(new Peers.SignFor(Optional.empty()));
  }

  @Test
  void provesTheKeyOnAnOpenConnectionAndMeetsThePeerOnceMore() throws IOException {
    Dialer peer = node.member(1);
    peer.read(Recognition.class);
    assertThat(peer.keysOfNode()).isEmpty();
    node.chain.receiveSeveralMessages(4); // each recipient's Opened

    hold(() -> true);
    assertThat(peer.verifies(peer.read(PeerMessage.KeyProof.class))).isTrue();
    for (Verdict verdict : List.of(Verdict.MEMBER, Verdict.NO_MEMBER, Verdict.MEMBER)) {
      peer.send(new Recognition(verdict));
    }
    peer.send(new PeerMessage.Goodbye(GoodbyeReason.STOPPING, "done"));

    assertThat(node.chain.receiveSeveralMessages(2, ListeningNode.PATIENCE))
        .hasExactlyElementsOfTypes(PeerConnection.Opened.class, PeerConnection.Closed.class);
  }

  @Test
  void theEndOfATermClosesConnectionsAndHandshakes() throws IOException {
    hold(() -> true);
    Dialer peer = node.member(1);
    peer.read(GenesisMessage.Endpoints.class);
    try (Dialer unfinished = Dialer.encrypted(HERE, node.port)) {
      standBy();

      assertThat(peer.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.STOPPING);
      node.connections();
      assertThatIOException()
          .isThrownBy(
              () -> {
                unfinished.greet(new Wanted.Pair(ListeningNode.PAIR.id()));
                unfinished.read();
              })
          .isNotInstanceOf(SocketTimeoutException.class);
    }
    assertShowsNothing();
  }

  @Test
  void dropsAnEndpointThatIsSignedAfterItsTerm() throws IOException {
    CompletableFuture<Boolean> isHeld = new CompletableFuture<>();
    hold(isHeld::join);
    standBy();
    await().until(() -> isHeld.getNumberOfDependents() > 0);
    isHeld.complete(true);

    assertShowsNothing();
  }

  private void assertShowsNothing() throws IOException {
    Dialer peer = node.member(2);
    assertThat(peer.keysOfNode()).isEmpty();
    peer.read(Recognition.class);
    node.connections().forEach(to -> to.close(GoodbyeReason.STOPPING, "done"));
    for (WireMessage next = peer.read();
        !(next instanceof PeerMessage.Goodbye);
        next = peer.read()) {
      assertThat(next)
          .isNotInstanceOfAny(GenesisMessage.Endpoints.class, PeerMessage.KeyProof.class);
    }
  }

  @Test
  void redialsAtOnceWhenAPeerDoesNotKnowItsHostAndWhenItsTermEnds() {
    node.serve(node.chain.getRef(), true);
    PeerConnection first = other.next(PeerConnection.Opened.class).connection();

    hold(() -> true);
    await()
        .until(
            () ->
                other.connections().stream()
                    .anyMatch(peer -> !peer.equals(first) && peer.firstMemberKey().isPresent()));
    standBy();
    await().until(() -> other.connections().stream().anyMatch(peer -> peer.keys().isEmpty()));
  }
}

package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.junit.jupiter.api.Test;

class MessageRouterTest {
  private static final PeerMessage ALPHA = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);
  private static final int BYTES = 10;
  private static final PeerMessage DELTA = new PeerMessage.BlocksRequest(ChainKind.DELTA, 1, 1);

  private final PeerConnection connection =
      FakePeer.connection(TestInbox.<Peer.Command>create().getRef(), "peer", PeerClass.UNTRUSTED);
  private final TestInbox<PeerConnection.Event> alpha = TestInbox.create("alpha");
  private final TestInbox<PeerConnection.Event> delta = TestInbox.create("delta");
  private final TestInbox<PeerConnection.Event> mempool = TestInbox.create("mempool");
  private final TestInbox<PeerConnection.Event> search = TestInbox.create("search");
  private final TestInbox<PeerConnection.Event> store = TestInbox.create("genesis-store");
  private final SmallBudget budget = new SmallBudget(FrameKind.BLOCKS_RESPONSE.maxBytes() + 10);
  private final ReadGate gate = new ReadGate(budget.holder);
  private int found;

  private final MessageRouter router = new MessageRouter(budget.holder, () -> found++, gate);
  private long last;

  private static Recipient<?> recipient(
      Destination destination, TestInbox<PeerConnection.Event> inbox) {
    return Recipient.of(destination, inbox.getRef(), event -> event);
  }

  private static PeerMessage gossip(ChainKind... kinds) {
    return new PeerMessage.TransactionGossip(
        Stream.of(kinds)
            .map(kind -> new ChainId(NetworkId.TESTNET, 0, kind, Sha256.plain(Bytes.EMPTY)))
            .map(chain -> TestChains.sign(chain, Actors.pair(1), 0, TestChains.pay(Actors.v(2), 1)))
            .toList());
  }

  private void open() {
    router.setRecipients(
        List.of(
            Recipient.of(Destination.BLOCK_SERVER, ChainKind.ALPHA, alpha.getRef(), event -> event),
            Recipient.of(Destination.BLOCK_SERVER, ChainKind.DELTA, delta.getRef(), event -> event),
            Recipient.of(Destination.MEMPOOL, ChainKind.ALPHA, mempool.getRef(), event -> event),
            recipient(Destination.GENESIS_SEARCH, search),
            recipient(Destination.GENESIS_STORE, store)));
  }

  private PeerConnection.Received said(PeerMessage message) {
    router.route(connection, arrived(message));
    return received(message);
  }

  /** Returns the message as its next recipient receives it. */
  private PeerConnection.Received received(PeerMessage message) {
    return new PeerConnection.Received(connection, message, ++last, BYTES);
  }

  private static MessageRouter.Arrived arrived(PeerMessage message) {
    return new MessageRouter.Arrived(message, BYTES, Optional.empty());
  }

  @Test
  void nothingIsReceivedBeforeTheRecipientsAreKnown() {
    assertThat(router.isReady()).isFalse();
    open();
    assertThat(router.isReady()).isTrue();
  }

  @Test
  void requestWaitsForMemoryForItsResponse() {
    open();
    alpha.expectMessage(said(ALPHA));
    router.route(connection, arrived(DELTA));
    assertThat(delta.hasMessages()).isFalse();
    assertThat(found).isZero();
    gate.releaseResponseMemory(FrameKind.BLOCKS_REQUEST);
    assertThat(found).isOne();
    router.routeWaiting(connection);
    delta.expectMessage(received(DELTA));
  }

  @Test
  void requestTakesNoMemoryWhileThePreviousResponseIsUnread() {
    open();
    store.expectMessage(said(new GenesisMessage.AttestationsRequest(NetworkId.TESTNET, 0)));
    Hash part = Sha256.plain(Bytes.EMPTY);
    PeerMessage chunk = new StateMessage.ChunkRequest(part, part);
    router.route(connection, arrived(chunk));
    assertThat(store.hasMessages()).isFalse();
    assertThat(budget.leased()).isZero();
    gate.markHandled(1);
    router.routeWaiting(connection);
    store.expectMessage(received(chunk));
    assertThat(budget.leased()).isPositive();
  }

  @Test
  void votesOvertakeWaitingRequestsAndTooManyRequestsPauseReading() {
    open();
    for (int i = 0; i <= MessageRouter.MAX_WAITING; i++) {
      assertThat(router.isReady()).isTrue();
      router.route(connection, arrived(ALPHA));
    }
    assertThat(router.isReady()).isFalse();
    router.route(connection, arrived(gossip(ChainKind.ALPHA)));
    assertThat(mempool.hasMessages()).isTrue();
    router.dropWaiting();
    gate.releaseResponseMemory(FrameKind.BLOCKS_REQUEST);
    assertThat(budget.leased()).isZero();
  }

  @Test
  void routesAChainMessageOnlyToItsChain() {
    open();
    delta.expectMessage(said(DELTA));
    assertThat(alpha.hasMessages()).isFalse();
  }

  @Test
  void transactionsGoOnlyToTheMempoolsOfTheirChains() {
    open();
    router.route(connection, arrived(gossip(ChainKind.DELTA)));
    assertThat(mempool.hasMessages()).isFalse();

    mempool.expectMessage(said(gossip(ChainKind.DELTA, ChainKind.ALPHA)));
    assertThat(alpha.hasMessages() || delta.hasMessages() || store.hasMessages()).isFalse();
  }

  @Test
  void routesAttestationsToTheStoreAndTheSearch() {
    open();
    PeerConnection.Received attestations = said(new GenesisMessage.Attestations(List.of()));
    search.expectMessage(attestations);
    store.expectMessage(received(attestations.message()));
  }

  @Test
  void dropsMessagesWithoutARecipient() {
    router.setRecipients(List.of(recipient(Destination.GENESIS_STORE, store)));
    said(ALPHA);
    assertThat(store.hasMessages()).isFalse();
    assertThat(budget.leased()).isZero();
  }
}

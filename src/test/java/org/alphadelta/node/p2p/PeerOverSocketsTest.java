package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.node.p2p.mesh.PeerChange;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.RefusalCode;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hostile and honest peers of one listening node, over TLS on loopback and in real time. */
@Tag("campaign")
class PeerOverSocketsTest {
  private static final String HERE = "127.0.0.1";
  private static final PeerMessage BLOCKS = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);

  @TempDir private Path home;

  private ListeningNode node;

  @BeforeEach
  void start() {
    node = new ListeningNode(home, ListeningNode.Patience.USUAL);
  }

  private void restartWith(ListeningNode.Patience patience) throws IOException {
    node.close();
    node = new ListeningNode(home, patience);
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  @Test
  void recipientsLearnOfAClassifiedPeerBeforeItsFirstMessage() throws IOException {
    Dialer member = node.member(1);
    member.send(BLOCKS);
    assertThat(node.chain.receiveMessage(ListeningNode.PATIENCE))
        .isInstanceOfSatisfying(
            PeerConnection.Opened.class,
            opened -> {
              assertThat(opened.connection().peerClass()).isEqualTo(PeerClass.MEMBER);
              assertThat(opened.connection().nodeKey()).isEqualTo(member.nodeKey.publicKey());
            });
    assertThat(node.next(PeerConnection.Received.class).message()).isEqualTo(BLOCKS);
    node.outsider(HERE).send(BLOCKS);
    assertThat(node.next(PeerConnection.Received.class).connection().peerClass())
        .isEqualTo(PeerClass.UNTRUSTED);
  }

  @Test
  void reportsWhyAPeerHasLeft() throws IOException {
    TestProbe<PeerChange> changes = node.kit.createTestProbe();
    node.peers.tell(new Peers.Report(changes.getRef()));
    Dialer polite = node.outsider(HERE);
    assertThat(changes.receiveMessage(ListeningNode.PATIENCE).departure()).isEmpty();
    polite.send(new PeerMessage.Goodbye(GoodbyeReason.STOPPING, "bye"));
    assertThat(changes.receiveMessage(ListeningNode.PATIENCE).departure())
        .contains(new Departure(Optional.of(GoodbyeReason.STOPPING), true));
  }

  @Test
  void forgetsOutsidersThatComeAndGoWithNewKeys() throws IOException {
    TestProbe<PeerChange> changes = node.kit.createTestProbe();
    node.peers.tell(new Peers.Report(changes.getRef()));
    for (int i = 0; i < 3; i++) {
      try (Dialer outsider =
          Dialer.established(HERE, node.port, Optional.of(Actors.pair(20 + i)))) {
        PeerConnection peer = changes.receiveMessage(ListeningNode.PATIENCE).peer();
        assertThat(peer.nodeKey()).isEqualTo(outsider.nodeKey.publicKey());
        assertThat(peer.firstMemberKey()).isEmpty();
      }
      assertThat(changes.receiveMessage(ListeningNode.PATIENCE).departure())
          .contains(Departure.LOST);
    }
    TestProbe<Peers.Connections> left = node.kit.createTestProbe();
    node.peers.tell(new Peers.Connected(left.getRef()));
    assertThat(left.receiveMessage(ListeningNode.PATIENCE).sinceMillis()).isEmpty();
  }

  @Test
  void saysGoodbyeWhenTheNodeStops() throws IOException {
    Dialer member = node.member(1);
    member.send(new PeerMessage.Ping(7));
    member.read(PeerMessage.Pong.class);
    node.kit.stop(node.peers, ListeningNode.PATIENCE);
    assertThat(member.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.STOPPING);
  }

  @Test
  void rejectsALargeFrameOfAnUntrustedPeerOnItsFirstBytes() throws IOException {
    for (FrameKind kind : List.of(FrameKind.PROPOSAL, FrameKind.BLOCKS_RESPONSE)) {
      Dialer outsider = node.outsider(HERE);
      outsider.begin(kind, Limits.UNASKED_BYTES + 1, 0);
      assertThat(outsider.read(PeerMessage.Goodbye.class).reason())
          .isEqualTo(GoodbyeReason.MALFORMED);
      outsider.readToTheEnd();
    }
  }

  @Test
  void acceptsOneLargeResponsePerRequest() throws IOException {
    Dialer asked = node.member(1); // an untrusted peer would be throttled for many seconds
    Bytes content = Bytes.of(new byte[GenesisParameters.MAX_FILE_BYTES]);
    Cid cid = Cid.ofContent(content);
    TestProbe<PeerConnection.Event> store = node.kit.createTestProbe();
    node.peers.tell(
        new Peers.ServeGenesis(
            Recipient.of(
                org.alphadelta.protocol.wire.Destination.GENESIS_STORE,
                store.getRef(),
                event -> event),
            certificates -> {}));
    store
        .expectMessageClass(PeerConnection.Opened.class, ListeningNode.PATIENCE)
        .connection()
        .send(new GenesisMessage.ParametersRequest(cid));
    asked.read(GenesisMessage.ParametersRequest.class);
    asked.send(new GenesisMessage.ParametersResponse(cid, content));
    PeerConnection.Received answer =
        store.expectMessageClass(PeerConnection.Received.class, ListeningNode.PATIENCE);
    assertThat(answer.message()).isEqualTo(new GenesisMessage.ParametersResponse(cid, content));
    answer.acknowledge();
    asked.begin(FrameKind.PARAMETERS_RESPONSE, 100, 0);
    assertThat(asked.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.MALFORMED);
  }

  @Test
  void refusalOfAnotherChainCarriesBothHashesAndTheCertificates() throws IOException {
    GenesisPairId here = ListeningNode.PAIR.id();
    GenesisPairId other = Pairs.testnet(ListeningNode.MEMBERS, 2_000).id();
    UpgradeCertificate certificate = new Samples(1).of(UpgradeCertificate.class);
    node.peers.tell(new Peers.Run(here));
    node.peers.tell(new Peers.Explain(List.of(certificate)));
    Dialer dialer = node.keep(Dialer.encrypted(HERE, node.port));
    dialer.greet(new Wanted.Pair(other));
    assertThat(dialer.read())
        .isInstanceOfSatisfying(
            HandshakeMessage.Refusal.class,
            refusal -> {
              assertThat(refusal.code()).isEqualTo(RefusalCode.WRONG_GENESIS);
              assertThat(refusal.found()).contains(other.alpha().hex(), other.delta().hex());
              assertThat(refusal.expected()).contains(here.alpha().hex(), here.delta().hex());
              assertThat(refusal.held()).contains(here);
              assertThat(refusal.certificates()).containsExactly(certificate);
            });
    dialer.readToTheEnd();
    assertThat(node.connections()).isEmpty();
  }

  @Test
  void aNodeWithChainsOfTwoNetworksAnswersForBothAndForNoThird() throws IOException {
    GenesisPairId here = ListeningNode.PAIR.id();
    GenesisPairId before = new GenesisPairId(NetworkId.DEVNET, 0, here.alpha(), here.delta());
    node.peers.tell(
        new Peers.Serve(before, Scope.READ_ONLY, false, ListeningNode.MEMBERS, List.of()));
    for (Wanted wanted :
        List.of(
            new Wanted.Pair(here),
            new Wanted.Pair(before),
            new Wanted.Unknown(NetworkId.TESTNET, 0),
            new Wanted.Unknown(NetworkId.DEVNET, 0))) {
      node.keep(Dialer.established(HERE, node.port, Optional.empty(), wanted));
    }
    Dialer stray = node.keep(Dialer.encrypted(HERE, node.port));
    stray.greet(new Wanted.Unknown(NetworkId.MAINNET, 0));
    HandshakeMessage.Refusal refusal = (HandshakeMessage.Refusal) stray.read();
    assertThat(refusal.code()).isEqualTo(RefusalCode.WRONG_NETWORK);
    assertThat(refusal.expected()).isEqualTo("testnet or devnet");
  }

  @Test
  void aForgedAddressEndsTheConnectionAndAValidOneIsPassedOn() throws IOException {
    Dialer byzantine = node.outsider(HERE);
    Dialer honest = node.outsider(HERE);
    Dialer listener = node.outsider(HERE);
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().size() == 3);
    SignedEndpoint one = endpoint(1);
    SignedEndpoint two = endpoint(2);
    byzantine.send(
        new GenesisMessage.Endpoints(List.of(new SignedEndpoint(one.endpoint(), two.signature()))));
    assertThat(byzantine.read(PeerMessage.Goodbye.class).reason())
        .isEqualTo(GoodbyeReason.MISBEHAVED);
    SignedEndpoint ofNoMember = endpoint(9);
    honest.send(new GenesisMessage.Endpoints(List.of(ofNoMember, two)));
    assertThat(listener.read(GenesisMessage.Endpoints.class).endpoints()).containsExactly(two);
  }

  private static SignedEndpoint endpoint(int validator) {
    KeyPair key = Actors.pair(validator);
    return SignedEndpoint.sign(
        new Endpoint(
            ListeningNode.PAIR.id().network(),
            key.publicKey(),
            key.publicKey(),
            Optional.of(new ListenAddress("127.0.0.1", 1)),
            1,
            List.of()),
        key);
  }

  @Test
  void whoLetsBytesTrickleIsDisconnectedInEveryPhase() throws Exception {
    restartWith(new ListeningNode.Patience(Duration.ofSeconds(5), Duration.ofSeconds(5)));
    Dialer unencrypted = node.keep(Dialer.connected(HERE, node.port));
    Dialer silent = node.keep(Dialer.encrypted(HERE, node.port));
    Dialer established = node.outsider(HERE);
    established.begin(FrameKind.ENDPOINTS, 60_000, 0);
    long start = System.nanoTime();
    int open = 3;
    byte[] clientHello = new byte[] {22, 3, 1, 1, 0};
    for (int i = 0; open > 0; i++) {
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(ListeningNode.PATIENCE);
      open = 0;
      int at = i;
      open += writes(() -> unencrypted.writePlain(at < 5 ? clientHello[at] : 0)) ? 1 : 0;
      open += writes(() -> silent.write((byte) 0)) ? 1 : 0;
      open += writes(() -> established.write((byte) 0)) ? 1 : 0;
      await().pollDelay(Duration.ofMillis(50)).until(() -> true);
    }
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().isEmpty());
  }

  @Test
  void handshakeTimeoutIsIndependentOfTheIdleTimeout() throws IOException {
    restartWith(new ListeningNode.Patience(Duration.ofSeconds(4), Duration.ofMinutes(5)));
    node.keep(Dialer.encrypted(HERE, node.port)).readToTheEnd();
  }

  private interface Writing {
    void write() throws IOException;
  }

  private static boolean writes(Writing writing) {
    try {
      writing.write();
      return true;
    } catch (IOException hungUp) {
      return false;
    }
  }

  @Test
  void aPeerIsReadNoFurtherThanItsRecipientsCanFollow() throws Exception {
    memberThatSent(3);
    PeerConnection.Received last = lastOfTheWindow();
    node.chain.expectNoMessage(Duration.ofMillis(300));
    last.acknowledge();
    node.next(PeerConnection.Received.class);
    node.chain.expectNoMessage(Duration.ofMillis(300));
  }

  @Test
  void anOutsiderIsReadAtThePaceOfItsShare() throws IOException {
    Dialer outsider = node.outsider(HERE);
    int questions = 1_000;
    long start = System.nanoTime();
    for (int i = 0; i < questions; i++) {
      outsider.send(BLOCKS);
    }
    for (int i = 0; i < questions; i++) {
      node.next(PeerConnection.Received.class).acknowledge();
    }
    long least =
        questions * BLOCKS.costNanos() * 1_000 / WorkBudget.cpuSharePermille(PeerClass.UNTRUSTED);
    assertThat(System.nanoTime() - start).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
  }

  @Test
  void pausesReadingUntilALargeResponseIsPaidFor() throws IOException {
    Dialer outsider = node.outsider(HERE);
    PeerConnection connection = node.next(PeerConnection.Opened.class).connection();
    Bytes content = Bytes.of(new byte[GenesisParameters.MAX_FILE_BYTES]);
    long start = System.nanoTime();
    connection.send(new GenesisMessage.ParametersResponse(Cid.ofContent(content), content));
    outsider.read(GenesisMessage.ParametersResponse.class);
    outsider.send(BLOCKS);
    node.next(PeerConnection.Received.class);
    long work = content.length() * Cost.BYTE_OF_ANSWER.toNanos();
    long least = work * 1_000 / WorkBudget.cpuSharePermille(PeerClass.UNTRUSTED);
    assertThat(System.nanoTime() - start).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
  }

  @Test
  void aPeerThatWaitsForThisNodeIsNotSilent() throws IOException {
    Duration silence = Duration.ofSeconds(5); // it counts during the handshake too
    restartWith(new ListeningNode.Patience(Duration.ofSeconds(20), silence));
    Dialer member = memberThatSent(2);
    PeerConnection.Received last = lastOfTheWindow();
    node.chain.expectNoMessage(silence.multipliedBy(2));
    member.read(PeerMessage.Ping.class); // the node keeps pinging the throttled peer
    last.acknowledge();
    node.next(PeerConnection.Received.class);
  }

  @Test
  void aRecipientThatStopsWithMessagesUnhandledLeavesTheConnectionReadable() throws Exception {
    memberThatSent(2);
    node.next(PeerConnection.Received.class);
    TestProbe<PeerConnection.Event> successor = node.kit.createTestProbe();
    node.serve(successor.getRef());
    successor.expectMessageClass(PeerConnection.Opened.class, ListeningNode.PATIENCE);
    assertThat(node.connections()).as("by now its peer knows the successor").hasSize(1);
    node.chain.stop();
    ActorSystemRun.awaitMessage(successor, PeerConnection.Received.class::isInstance);
  }

  @Test
  void oneUntrustedAddressCannotTakeAllSlots() throws Exception {
    for (int i = 0; i < 30; i++) {
      node.keep(Dialer.connected("127.0.1.1", node.port));
    }
    node.outsider("127.0.1.2");
    node.member(2);
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().size() == 2);
  }

  @Test
  void aMemberDoesNotShareTheOutsidersThreadWhereverItComesFrom() throws Exception {
    Optional<KeyPair> validator = Optional.of(Actors.pair(1));
    Dialer first = node.keep(Dialer.established("127.0.3.1", node.port, validator));
    assertThat(first.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.SLOT_NEEDED);
    Dialer again = node.keep(Dialer.established("127.0.3.1", node.port, validator));
    Dialer outsider = node.outsider("127.0.1.1");

    outsider.send(BLOCKS);
    node.next(PeerConnection.Received.class);
    again.send(BLOCKS);
    node.next(PeerConnection.Received.class);

    assertThat(node.readers.get(PeerClass.UNTRUSTED)).contains("adn-untrusted-dispatcher");
    assertThat(node.readers.get(PeerClass.MEMBER)).contains("adn-members-dispatcher");
  }

  @Test
  void silentDialersOfManyAddressesGiveWayAndOneAddressHasFewThatWait() throws Exception {
    restartWith(ListeningNode.Patience.ENDLESS);
    for (int i = 0; i < 2 * Handshakes.MAX_PER_KIND; i++) {
      node.keep(Dialer.connected("127.0.2." + (1 + i), node.port));
    }
    node.dialers.getFirst().awaitPlainEnd();
    node.outsider("127.0.4.1");
    for (int i = 0; i < 10 * Handshakes.MAX_WAITING_PER_RANGE; i++) {
      node.keep(Dialer.connected("127.0.1.1", node.port));
    }
    // A handshake that starts in the meantime frees a queue position.
    assertThat(node.dialers.subList(node.dialers.size() - 4, node.dialers.size()))
        .anySatisfy(
            late ->
                assertThatThrownBy(() -> late.write((byte) 0))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class));
  }

  @Test
  void whoFindsNoPlaceIsToldAndDisconnected() throws IOException {
    for (int i = 0; i < ListeningNode.SMALL_HEAP.maxPeers() / 4; i++) {
      node.outsider("127.0.1.1");
      node.next(PeerConnection.Opened.class); // or the last dialer could overtake this one
    }
    Dialer last = node.outsider("127.0.1.1");
    assertThat(last.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.SLOT_NEEDED);
    last.readToTheEnd();
  }

  @Test
  void whoAsksAndDoesNotReadIsDisconnected() throws Exception {
    restartWith(new ListeningNode.Patience(Duration.ofSeconds(20), Duration.ofSeconds(4)));
    Dialer outsider = node.outsider(HERE);
    PeerConnection connection = node.next(PeerConnection.Opened.class).connection();
    PeerMessage answer =
        new GenesisMessage.ParametersResponse(
            Cid.ofContent(Bytes.EMPTY), Bytes.of(new byte[GenesisParameters.MAX_FILE_BYTES]));
    for (int i = 0; i < 8; i++) {
      connection.send(answer);
    }
    await()
        .atMost(ListeningNode.PATIENCE)
        .until(
            () -> {
              writes(() -> outsider.send(new PeerMessage.Pong(1)));
              return node.connections().isEmpty();
            });
  }

  /** Connects a member that sends this many times the read window. */
  private Dialer memberThatSent(int windows) throws IOException {
    Dialer member = node.member(1);
    for (int i = 0; i < windows * ReadGate.WINDOW_MESSAGES; i++) {
      member.send(new PeerMessage.ChainStatus(ChainKind.ALPHA, i, Sha256.plain(Bytes.EMPTY), 0));
    }
    return member;
  }

  /** Receives all messages that the node reads without an acknowledgement and returns the last. */
  private PeerConnection.Received lastOfTheWindow() {
    for (int i = 0; i < ReadGate.WINDOW_MESSAGES; i++) {
      node.next(PeerConnection.Received.class);
    }
    return node.next(PeerConnection.Received.class);
  }
}

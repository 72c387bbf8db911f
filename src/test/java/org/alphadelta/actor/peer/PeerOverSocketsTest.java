package org.alphadelta.actor.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;
import org.alphadelta.wire.Cost;
import org.alphadelta.wire.Endpoint;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.RefusalCode;
import org.alphadelta.wire.Samples;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.SignedEndpoint;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hostile and honest peers of one listening node, over TLS on loopback and in real time. */
@Tag("slow")
class PeerOverSocketsTest {
  private static final String HERE = "127.0.0.1";
  private static final HeapShare SMALL = new HeapShare(150L << 20, 40, 64);
  private static final PeerMessage BLOCKS = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);

  @TempDir private Path home;
  private final List<Dialer> dialers = new ArrayList<>();
  private Optional<ListeningNode> started = Optional.empty();

  private ListeningNode node(ListeningNode.Patience patience) {
    ListeningNode node = new ListeningNode(home, SMALL, patience);
    started = Optional.of(node);
    return node;
  }

  private ListeningNode node() {
    return node(ListeningNode.Patience.USUAL);
  }

  private Dialer keep(Dialer dialer) {
    dialers.add(dialer);
    return dialer;
  }

  private Dialer stranger(ListeningNode node) throws IOException {
    return keep(Dialer.established(HERE, node.port, Optional.empty()));
  }

  private Dialer member(ListeningNode node, int validator) throws IOException {
    return keep(Dialer.established(HERE, node.port, Optional.of(Actors.pair(validator))));
  }

  @AfterEach
  void end() throws IOException {
    for (Dialer dialer : dialers) {
      dialer.close();
    }
    started.ifPresent(ListeningNode::close);
  }

  @Test
  void recipientsLearnOfAClassifiedPeerBeforeItsFirstMessage() throws IOException {
    ListeningNode node = node();
    Dialer member = member(node, 1);
    member.send(BLOCKS);
    assertThat(node.chain.receiveMessage(ListeningNode.PATIENCE))
        .isInstanceOfSatisfying(
            PeerConnection.Opened.class,
            opened -> {
              assertThat(opened.connection().peerClass()).isEqualTo(PeerClass.MEMBER);
              assertThat(opened.connection().nodeKey()).isEqualTo(member.nodeKey.publicKey());
            });
    assertThat(node.next(PeerConnection.Received.class).message()).isEqualTo(BLOCKS);
    stranger(node).send(BLOCKS);
    assertThat(node.next(PeerConnection.Received.class).connection().peerClass())
        .isEqualTo(PeerClass.STRANGER);
  }

  @Test
  void rejectsALargeFrameOfAnUntrustedPeerOnItsFirstBytes() throws IOException {
    ListeningNode node = node();
    for (FrameKind kind : List.of(FrameKind.PROPOSAL, FrameKind.BLOCKS_RESPONSE)) {
      Dialer stranger = stranger(node);
      stranger.begin(kind, Limits.UNASKED_BYTES + 1, 0);
      assertThat(stranger.read(PeerMessage.Goodbye.class).reason())
          .isEqualTo(GoodbyeReason.MALFORMED);
      stranger.readToTheEnd();
    }
  }

  @Test
  void acceptsOneLargeResponsePerRequest() throws IOException {
    ListeningNode node = node();
    Dialer asked = member(node, 1); // an untrusted peer would be throttled for many seconds
    Bytes content = Bytes.of(new byte[Limits.PARAMETERS_BYTES]);
    Cid cid = Cid.ofContent(content);
    TestProbe<PeerConnection.Event> store = node.kit.createTestProbe();
    node.peers.tell(
        new Peers.ServeGenesis(
            Recipient.of(
                org.alphadelta.wire.Destination.GENESIS_STORE, store.getRef(), event -> event),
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
    answer.done();
    asked.begin(FrameKind.PARAMETERS_RESPONSE, 100, 0);
    assertThat(asked.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.MALFORMED);
  }

  @Test
  void refusalOfAnotherChainCarriesBothHashesAndTheCertificates() throws IOException {
    ListeningNode node = node();
    GenesisPairId here = ListeningNode.PAIR.id();
    GenesisPairId other = Pairs.testnet(ListeningNode.MEMBERS, 2_000).id();
    UpgradeCertificate certificate = new Samples(1).of(UpgradeCertificate.class);
    node.peers.tell(new Peers.Run(here));
    node.peers.tell(new Peers.Explain(List.of(certificate)));
    Dialer dialer = keep(Dialer.encrypted(HERE, node.port));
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
    ListeningNode node = node();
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
      dialers.add(Dialer.established(HERE, node.port, Optional.empty(), wanted));
    }
    Dialer stray = Dialer.encrypted(HERE, node.port);
    dialers.add(stray);
    stray.greet(new Wanted.Unknown(NetworkId.MAINNET, 0));
    HandshakeMessage.Refusal refusal = (HandshakeMessage.Refusal) stray.read();
    assertThat(refusal.code()).isEqualTo(RefusalCode.WRONG_NETWORK);
    assertThat(refusal.expected()).isEqualTo("testnet or devnet");
  }

  @Test
  void aForgedAddressEndsTheConnectionAndAValidOneIsPassedOn() throws IOException {
    ListeningNode node = node();
    Dialer liar = stranger(node);
    Dialer honest = stranger(node);
    Dialer listener = stranger(node);
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().size() == 3);
    SignedEndpoint one = endpoint(1);
    SignedEndpoint two = endpoint(2);
    liar.send(
        new GenesisMessage.Endpoints(List.of(new SignedEndpoint(one.endpoint(), two.signature()))));
    assertThat(liar.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.MISBEHAVED);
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
            new ListenAddress("127.0.0.1", 1),
            1),
        key);
  }

  @Test
  void whoLetsBytesTrickleIsDisconnectedInEveryPhase() throws Exception {
    ListeningNode node =
        node(new ListeningNode.Patience(Duration.ofSeconds(5), Duration.ofSeconds(5)));
    Dialer unencrypted = keep(Dialer.connected(HERE, node.port));
    Dialer silent = keep(Dialer.encrypted(HERE, node.port));
    Dialer established = stranger(node);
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
    ListeningNode node =
        node(new ListeningNode.Patience(Duration.ofSeconds(4), Duration.ofMinutes(5)));
    keep(Dialer.encrypted(HERE, node.port)).readToTheEnd();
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
    ListeningNode node = node();
    Dialer member = member(node, 1);
    int sent = 3 * ReadGate.WINDOW_MESSAGES;
    for (int i = 0; i < sent; i++) {
      member.send(new PeerMessage.ChainStatus(ChainKind.ALPHA, i, Sha256.plain(Bytes.EMPTY)));
    }
    PeerConnection.Received last = node.next(PeerConnection.Received.class);
    for (int i = 0; i < ReadGate.WINDOW_MESSAGES; i++) {
      last = node.next(PeerConnection.Received.class);
    }
    node.chain.expectNoMessage(Duration.ofMillis(300));
    last.done();
    node.next(PeerConnection.Received.class);
    node.chain.expectNoMessage(Duration.ofMillis(300));
  }

  @Test
  void aStrangerIsReadAtThePaceOfItsShare() throws IOException {
    ListeningNode node = node();
    Dialer stranger = stranger(node);
    int questions = 1_000;
    long start = System.nanoTime();
    for (int i = 0; i < questions; i++) {
      stranger.send(BLOCKS);
    }
    for (int i = 0; i < questions; i++) {
      node.next(PeerConnection.Received.class).done();
    }
    long least = questions * BLOCKS.costNanos() * 1_000 / WorkBudget.share(PeerClass.STRANGER);
    assertThat(System.nanoTime() - start).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
  }

  @Test
  void pausesReadingUntilALargeResponseIsPaidFor() throws IOException {
    ListeningNode node = node();
    Dialer stranger = stranger(node);
    PeerConnection connection = node.next(PeerConnection.Opened.class).connection();
    Bytes content = Bytes.of(new byte[Limits.PARAMETERS_BYTES]);
    long start = System.nanoTime();
    connection.send(new GenesisMessage.ParametersResponse(Cid.ofContent(content), content));
    stranger.read(GenesisMessage.ParametersResponse.class);
    stranger.send(BLOCKS);
    node.next(PeerConnection.Received.class);
    long work = content.length() * Cost.BYTE_OF_ANSWER.toNanos();
    long least = work * 1_000 / WorkBudget.share(PeerClass.STRANGER);
    assertThat(System.nanoTime() - start).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
  }

  @Test
  void aPeerThatWaitsForThisNodeIsNotSilent() throws IOException {
    Duration silence = Duration.ofSeconds(5); // it counts during the handshake too
    ListeningNode node = node(new ListeningNode.Patience(Duration.ofSeconds(20), silence));
    Dialer member = member(node, 1);
    for (int i = 0; i < 2 * ReadGate.WINDOW_MESSAGES; i++) {
      member.send(new PeerMessage.ChainStatus(ChainKind.ALPHA, i, Sha256.plain(Bytes.EMPTY)));
    }
    PeerConnection.Received last = node.next(PeerConnection.Received.class);
    for (int i = 0; i < ReadGate.WINDOW_MESSAGES; i++) {
      last = node.next(PeerConnection.Received.class);
    }
    node.chain.expectNoMessage(silence.multipliedBy(2));
    member.read(PeerMessage.Ping.class); // the node keeps pinging the throttled peer
    last.done();
    node.next(PeerConnection.Received.class);
  }

  @Test
  void aRecipientThatStopsWithMessagesUnhandledLeavesTheConnectionReadable() throws Exception {
    ListeningNode node = node();
    Dialer member = member(node, 1);
    for (int i = 0; i < 2 * ReadGate.WINDOW_MESSAGES; i++) {
      member.send(new PeerMessage.ChainStatus(ChainKind.ALPHA, i, Sha256.plain(Bytes.EMPTY)));
    }
    node.next(PeerConnection.Received.class);
    TestProbe<PeerConnection.Event> successor = node.kit.createTestProbe();
    node.serve(successor.getRef());
    successor.expectMessageClass(PeerConnection.Opened.class, ListeningNode.PATIENCE);
    assertThat(node.connections()).as("by now its peer knows the successor").hasSize(1);
    node.chain.stop();
    successor.fishForMessage(
        ListeningNode.PATIENCE,
        event ->
            event instanceof PeerConnection.Received
                ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
  }

  @Test
  void oneUntrustedAddressCannotTakeAllSlots() throws Exception {
    ListeningNode node = node();
    for (int i = 0; i < 30; i++) {
      dialers.add(Dialer.connected("127.0.1.1", node.port));
    }
    keep(Dialer.established("127.0.1.2", node.port, Optional.empty()));
    member(node, 2);
    await().atMost(ListeningNode.PATIENCE).until(() -> node.connections().size() == 2);
  }

  @Test
  void aMemberDoesNotShareTheStrangersThreadWhereverItComesFrom() throws Exception {
    ListeningNode node = node();
    Optional<KeyPair> validator = Optional.of(Actors.pair(1));
    Dialer first = keep(Dialer.established("127.0.3.1", node.port, validator));
    assertThat(first.read(PeerMessage.Goodbye.class).reason())
        .isEqualTo(GoodbyeReason.PLACE_NEEDED);
    Dialer again = keep(Dialer.established("127.0.3.1", node.port, validator));
    Dialer stranger = keep(Dialer.established("127.0.1.1", node.port, Optional.empty()));

    stranger.send(BLOCKS);
    node.next(PeerConnection.Received.class);
    again.send(BLOCKS);
    node.next(PeerConnection.Received.class);

    assertThat(node.readers.get(PeerClass.STRANGER)).contains("adn-strangers-dispatcher");
    assertThat(node.readers.get(PeerClass.MEMBER)).contains("adn-members-dispatcher");
  }

  @Test
  void silentDialersOfManyAddressesGiveWayAndOneAddressHasFewThatWait() throws Exception {
    ListeningNode node =
        node(new ListeningNode.Patience(Duration.ofMinutes(5), Duration.ofMinutes(5)));
    for (int i = 0; i < 2 * Handshakes.MAX_PER_KIND; i++) {
      keep(Dialer.connected("127.0.2." + (1 + i), node.port));
    }
    dialers.getFirst().awaitPlainEnd();
    keep(Dialer.established("127.0.4.1", node.port, Optional.empty()));
    for (int i = 0; i < 10 * Handshakes.MAX_WAITING_PER_RANGE; i++) {
      keep(Dialer.connected("127.0.1.1", node.port));
    }
    // A handshake that starts in the meantime frees a queue position.
    assertThat(dialers.subList(dialers.size() - 4, dialers.size()))
        .anySatisfy(
            late ->
                assertThatThrownBy(() -> late.write((byte) 0))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class));
  }

  @Test
  void whoFindsNoPlaceIsToldAndDisconnected() throws IOException {
    ListeningNode node = node();
    for (int i = 0; i < SMALL.maxPeers() / 4; i++) {
      keep(Dialer.established("127.0.1.1", node.port, Optional.empty()));
    }
    Dialer last = keep(Dialer.established("127.0.1.1", node.port, Optional.empty()));
    assertThat(last.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.PLACE_NEEDED);
    last.readToTheEnd();
  }

  @Test
  void whoAsksAndDoesNotReadIsDisconnected() throws Exception {
    ListeningNode node =
        node(new ListeningNode.Patience(Duration.ofSeconds(20), Duration.ofSeconds(4)));
    Dialer stranger = stranger(node);
    PeerConnection connection = node.next(PeerConnection.Opened.class).connection();
    PeerMessage answer =
        new GenesisMessage.ParametersResponse(
            Cid.ofContent(Bytes.EMPTY), Bytes.of(new byte[Limits.PARAMETERS_BYTES]));
    connection.send(answer);
    connection.send(answer);
    await()
        .atMost(ListeningNode.PATIENCE)
        .until(
            () -> {
              writes(() -> stranger.send(new PeerMessage.Pong(1)));
              return node.connections().isEmpty();
            });
  }
}

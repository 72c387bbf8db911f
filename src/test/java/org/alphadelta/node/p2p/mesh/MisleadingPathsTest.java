package org.alphadelta.node.p2p.mesh;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.PeerPort;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.SentrySettings;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Addresses and tunnels that lead to another node than they should, or slowly, over real sockets.
 */
@Tag("slow")
class MisleadingPathsTest {
  private static final Wanted WANTED = new Wanted.Pair(ListeningNode.PAIR.id());
  private static final int PATIENCE_MILLIS = (int) ListeningNode.PATIENCE.toMillis();

  private final Path homes;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final ServerSocket port;

  MisleadingPathsTest(@TempDir Path homes) throws IOException {
    this.homes = homes;
    this.port =
        keep(ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0)).socket());
    port.setSoTimeout(PATIENCE_MILLIS);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private <T extends AutoCloseable> T keep(T one) {
    open.add(one);
    return one;
  }

  private static ListenAddress at(int port) {
    return new ListenAddress("127.0.0.1", port);
  }

  private ListeningNode validator(
      int number, UnaryOperator<PeerSettings> adjust, int... configured) {
    ListeningNode node =
        new ListeningNode(
            Pairs.machine(
                homes.resolve("node" + number),
                Pairs.pins(ListeningNode.PAIR),
                Optional.of(Actors.pair(number))),
            ListeningNode.Patience.USUAL,
            IntStream.concat(IntStream.of(1), IntStream.of(configured))
                .mapToObj(MisleadingPathsTest::at)
                .toList(),
            PeerInterceptor.NONE,
            adjust,
            Actors.pair(10 + number));
    node.serve(node.chain.getRef(), true);
    return keep(node);
  }

  /** Starts a validator that advertises no address. */
  private ListeningNode validator(int number, int... configured) {
    return validator(number, usual -> usual, configured);
  }

  private static PeerConnection link(
      ListeningNode node, int member, Predicate<PeerConnection> wanted) {
    return node.chain.awaitAssert(
        Duration.ofMinutes(2),
        () ->
            node.connections().stream()
                .filter(peer -> peer.memberKeys().contains(v(member)))
                .filter(wanted)
                .findFirst()
                .orElseThrow());
  }

  /** Answers the next connection to {@link #port}, and claims no address. */
  private WireClient answer(KeyPair nodeKey, int validator) throws IOException {
    return WireClient.accept(
        keep(port.accept()),
        WANTED,
        nodeKey,
        NodeTls.of(nodeKey),
        Optional.of(Actors.pair(validator)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeThatDoesNotClaimALearnedAddressGetsNoProof(boolean asSentry) throws IOException {
    KeyPair honest = Actors.pair(12);
    ListenAddress address = at(port.getLocalPort());
    Endpoint lie =
        new Endpoint(
            NetworkId.TESTNET,
            v(4),
            honest.publicKey(),
            asSentry ? Optional.empty() : Optional.of(address),
            1,
            asSentry ? List.of(new Endpoint.Sentry(honest.publicKey(), address)) : List.of());
    validator(1)
        .member(4)
        .send(new GenesisMessage.Endpoints(List.of(SignedEndpoint.sign(lie, Actors.pair(4)))));
    assertThatThrownBy(() -> answer(honest, 2)).isInstanceOf(EOFException.class);
  }

  @Test
  void aConfiguredAddressThatLeadsToAConnectedNodeLeavesItsLinkAlone() throws IOException {
    ListeningNode node = validator(1, port.getLocalPort());
    ListeningNode other = validator(2, node.port);
    PeerConnection good = link(node, 2, any -> true);
    assertThatThrownBy(() -> answer(other.nodeKey, 2)).isInstanceOf(EOFException.class);
    assertThat(link(node, 2, peer -> peer.standing().isConfigured())).isEqualTo(good);
  }

  @Test
  void aLinkThroughAConfiguredProxyMovesToTheAddressThatTheNodeClaims() {
    ListeningNode other = validator(2, MisleadingPathsTest::advertising);
    ListeningNode node = validator(1, keep(Relay.to(other.port)).port());
    assertThat(link(node, 2, peer -> peer.standing().isReplacement()).address())
        .isEqualTo(at(other.port).toString());
    link(other, 1, peer -> peer.standing().isReplacement());
  }

  private static PeerSettings advertising(PeerSettings usual) {
    return Records.with(usual, "advertised", Optional.of(usual.listen()));
  }

  @Test
  void aNodeThatIsDialedThroughAProxyDialsBackAtAClaimedAddress() {
    ListeningNode behindNat = validator(2);
    ListeningNode node =
        validator(1, MisleadingPathsTest::advertising, keep(Relay.to(behindNat.port)).port());
    assertThat(link(behindNat, 1, peer -> !peer.inbound()).address())
        .isEqualTo(at(node.port).toString());
    assertThat(link(node, 2, PeerConnection::inbound).usesUnclaimedAddress()).isFalse();
  }

  private WireClient dial(ListeningNode node, KeyPair nodeKey, Signer validator)
      throws IOException {
    return keep(
        WireClient.dial(node.port, ListeningNode.PAIR.id(), nodeKey, Optional.of(validator)));
  }

  @Test
  void aNodeWithoutAnAddressGivesUpItsTunnelForAVouchedPath() {
    ListeningNode relay = validator(3, MisleadingPathsTest::advertising);
    ListeningNode hidden = validator(2, relay.port);
    Relay keyed = keep(Relay.to(1));
    Map<ListenAddress, Optional<PublicKey>> peers =
        Map.of(
            at(relay.port),
            Optional.empty(),
            at(keyed.port()),
            Optional.of(hidden.nodeKey.publicKey()));
    validator(1, usual -> Records.with(usual, "peers", peers));
    link(hidden, 1, PeerConnection::isTunnel);
    keyed.redirect(hidden.port);
    link(hidden, 1, peer -> !peer.isTunnel());
  }

  @Test
  void aProofThatWasHeldBackGetsNoWelcomeOnceAnotherLinkWorks() {
    ListeningNode node = validator(1, MisleadingPathsTest::advertising);
    KeyPair key = Actors.pair(2);
    Signer late =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return key.publicKey();
          }

          @Override
          public Signature sign(Bytes message) {
            validator(2, node.port);
            link(node, 2, any -> true);
            return key.sign(message);
          }
        };
    assertThatThrownBy(() -> dial(node, Actors.pair(12), late)).isInstanceOf(EOFException.class);
  }

  @Test
  void aRecordFromTheFutureHidesNoOtherAndCostsItsRelayNothing() throws IOException {
    ListeningNode node = validator(1);
    node.member(4)
        .send(
            new GenesisMessage.Endpoints(
                List.of(
                    record(2, Long.MAX_VALUE),
                    record(port.getLocalPort(), 1),
                    record(3, Long.MAX_VALUE - 1))));
    keep(port.accept());
    assertThat(link(node, 4, any -> true).standing().departure().goodbye()).isEmpty();
  }

  private static SignedEndpoint record(int port, long serial) {
    return SignedEndpoint.sign(
        new Endpoint(NetworkId.TESTNET, v(2), v(12), Optional.of(at(port)), serial, List.of()),
        Actors.pair(2));
  }

  @Test
  @Tag("full")
  void aSlowLinkStaysUntilATunnelIsQuicker() {
    ListeningNode other = validator(2);
    ListeningNode node =
        validator(1, keep(Relay.delaying(other.port, Duration.ofMillis(1_100))).port());
    PeerConnection slow = link(node, 2, any -> true);
    assertThat(link(node, 2, PeerConnection::needsFasterPath)).isEqualTo(slow);
    validator(3, node.port, other.port);
    assertThat(link(node, 2, PeerConnection::isTunnel).standing().isReplacement()).isTrue();
    link(other, 1, PeerConnection::isTunnel);
    assertThat(slow.standing().departure().goodbye()).contains(GoodbyeReason.DUPLICATE);
  }

  /**
   * Starts validator 1, offers it a route to validator 2, and leads the tunnel to {@link #port}.
   * Returns the relay's node key.
   */
  private KeyPair divert() throws IOException {
    // The relay is the node's own sentry, which is asked soon and gets more time.
    KeyPair sentry = Actors.pair(13);
    ListeningNode node =
        validator(
            1,
            usual ->
                Records.with(
                    usual, "sentries", new SentrySettings(Set.of(sentry.publicKey()), Set.of())));
    WireClient relay =
        keep(WireClient.dial(node.port, ListeningNode.PAIR.id(), sentry, Optional.empty()));
    relay.send(new Routes(List.of(), List.of(), List.of(v(2)), List.of()));
    Socket onward = keep(new Socket(port.getInetAddress(), port.getLocalPort()));
    repeat(
        () -> {
          PeerMessage message = relay.next();
          if (message instanceof TunnelOpen tunnel && !onward.isOutputShutdown()) {
            repeat(
                () -> {
                  byte[] chunk = new byte[TunnelData.MAX_BYTES];
                  int count = onward.getInputStream().read(chunk);
                  if (count < 0) {
                    throw new EOFException();
                  }
                  relay.send(new TunnelData(tunnel.id(), Bytes.of(Arrays.copyOf(chunk, count))));
                });
          } else if (message instanceof TunnelData data) {
            onward.getOutputStream().write(data.content().toArray());
          } else if (message instanceof TunnelClose) {
            onward.shutdownOutput();
          }
        });
    return sentry;
  }

  private interface Transfer {
    void run() throws IOException;
  }

  private static void repeat(Transfer transfer) {
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                while (true) {
                  transfer.run();
                }
              } catch (IOException closed) {
                // The tunnel or the test is over.
              }
            });
  }

  @Test
  void aTunnelThatLeadsToAConnectedNodeEndsBeforeTheHello() throws IOException {
    NodeTls connected = NodeTls.of(divert());
    SSLSocket tls = connected.serverSocket(keep(port.accept()));
    tls.startHandshake();
    assertThat(tls.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void aTunnelThatLeadsToAnotherValidatorIsClosed() throws IOException {
    divert();
    WireClient other = answer(Actors.pair(14), 4);
    assertThatThrownBy(other::next).isInstanceOf(EOFException.class);
  }

  @Test
  void aPrivateValidatorShowsItsKeyToNoPublicHost() throws IOException {
    ListeningNode node =
        validator(
            1,
            usual -> Records.with(usual, "sentries", new SentrySettings(Set.of(v(15)), Set.of())));
    assertThat(scan(node, "10.0.0.11")).isEqualTo(node.nodeKey.publicKey());
    assertThatThrownBy(() -> scan(node, "203.0.113.9")).isInstanceOf(IOException.class);
  }

  /** Connects over loopback, and tells the node that the connection comes from {@code host}. */
  private PublicKey scan(ListeningNode node, String host) throws IOException {
    SSLSocket tls =
        NodeTls.of(Actors.pair(16))
            .clientSocket(keep(new Socket(port.getInetAddress(), port.getLocalPort())));
    node.peers.tell(
        new Peers.Incoming(
            new PeerPort.Accepted(port.getChannel().accept(), new InetSocketAddress(host, 1))));
    tls.startHandshake();
    return NodeTls.peerKey(tls.getSession());
  }
}

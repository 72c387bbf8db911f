package org.alphadelta.node.p2p.mesh;

import static org.alphadelta.Records.with;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.SentrySettings;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connects validators through relays and sentries, over real sockets. */
@Tag("campaign")
class IndirectPeersTest {

  private static final PeerMessage QUERY =
      new PeerMessage.ConsensusFrame(ChainKind.ALPHA, new ConsensusMessage.HeightQuery(7));
  private static final ListenAddress SECRET = new ListenAddress("127.0.0.77", 4130);

  private final Path homes;
  private final List<ListeningNode> nodes = new ArrayList<>();

  IndirectPeersTest(@TempDir Path homes) {
    this.homes = homes;
  }

  @AfterEach
  void stop() throws IOException {
    for (ListeningNode node : nodes) {
      node.close();
    }
  }

  private static KeyPair nodeKey(int number) {
    return Actors.pair(10 + number);
  }

  private static Set<PublicKey> nodeKeys(int... numbers) {
    return IntStream.of(numbers)
        .mapToObj(number -> nodeKey(number).publicKey())
        .collect(Collectors.toSet());
  }

  /**
   * Starts a node. Numbers up to 4 are validators, which nobody can dial at their advertised
   * address.
   */
  private ListeningNode start(int number, SentrySettings sentries, ListeningNode... dialed) {
    return start(number, sentries, PeerInterceptor.NONE, dialed);
  }

  private ListeningNode start(
      int number, SentrySettings sentries, PeerInterceptor interceptor, ListeningNode... dialed) {
    Optional<Signer> key = number <= 4 ? Optional.of(Actors.pair(number)) : Optional.empty();
    ListeningNode node =
        new ListeningNode(
            Pairs.machine(homes.resolve("node" + number), Pairs.pins(ListeningNode.PAIR), key),
            new ListeningNode.Patience(ListeningNode.PATIENCE, ListeningNode.PATIENCE),
            Stream.of(dialed).map(one -> new ListenAddress("127.0.0.1", one.port)).toList(),
            interceptor,
            usual ->
                with(
                    with(
                        usual,
                        "advertised",
                        Optional.of(key.isPresent() ? SECRET : usual.listen())),
                    "sentries",
                    sentries),
            nodeKey(number));
    node.serve(node.chain.getRef(), true);
    nodes.add(node);
    return node;
  }

  private ListeningNode validator(int number, ListeningNode... dialed) {
    return start(number, SentrySettings.NONE, dialed);
  }

  private ListeningNode sentry(int number, int of, ListeningNode... dialed) {
    return start(number, new SentrySettings(Set.of(), nodeKeys(of)), dialed);
  }

  private ListeningNode behind(int number, ListeningNode... sentries) {
    Set<PublicKey> keys =
        Stream.of(sentries).map(one -> one.nodeKey.publicKey()).collect(Collectors.toSet());
    return start(number, new SentrySettings(keys, Set.of()), sentries);
  }

  private static PeerConnection await(ListeningNode node, Predicate<PeerConnection> wanted) {
    return node.chain.awaitAssert(
        Duration.ofMinutes(1),
        () -> node.connections().stream().filter(wanted).findFirst().orElseThrow());
  }

  private static Predicate<PeerConnection> member(int number) {
    return peer -> peer.memberKeys().contains(v(number));
  }

  /** Sends a message until it arrives, because a duplicate may replace the first connection. */
  private static PeerConnection delivers(
      ListeningNode from, int number, ListeningNode to, PeerMessage message) {
    return from.chain.awaitAssert(
        Duration.ofMinutes(1),
        () -> {
          await(from, member(number)).send(message);
          while (true) {
            if (to.chain.receiveMessage() instanceof PeerConnection.Received received) {
              received.acknowledge();
              assertThat(received.message()).isEqualTo(message);
              return received.connection();
            }
          }
        });
  }

  @Test
  void validatorsInALineExchangeABlockAsMembersUntilADirectLinkReplacesTheTunnel() {
    ListeningNode first = validator(1);
    ListeningNode last = validator(4, validator(3, validator(2, first)));
    Bytes body = Bytes.of(new byte[3 * TunnelMessage.WINDOW_BYTES]);

    PeerConnection sender =
        delivers(
            first,
            4,
            last,
            new PeerMessage.ConsensusFrame(
                ChainKind.ALPHA, new ConsensusMessage.ValueResponse(7, Sha256.plain(body), body)));

    assertThat(sender.memberKeys()).containsExactly(v(1));
    assertThat(sender.usesThirdPartyRelay()).isTrue();
    PeerConnection direct =
        with(
            sender,
            "standing",
            new PeerClassification(PeerClass.MEMBER, sender.keys(), Optional.empty()));
    PeerConnection reopened = with(sender, "address", "another tunnel");
    ConnectionSlots slots = new ConnectionSlots(last.nodeKey.publicKey(), 64);
    assertThat(
            List.of(
                slots.findDuplicateToEvict(direct, List.of(sender)),
                slots.findDuplicateToEvict(sender, List.of(direct)),
                slots.findDuplicateToEvict(reopened, List.of(sender))))
        .allMatch(closed -> closed.orElseThrow().connection().equals(sender));
  }

  @Test
  void privateValidatorsMeetThroughTheirSentriesAndSurviveTheLossOfOne() throws IOException {
    ListeningNode seed = sentry(5, 1);
    List<ListeningNode> sentries = List.of(sentry(6, 2, seed), sentry(7, 2, seed));
    ListeningNode first = behind(1, seed);
    ListeningNode second = behind(2, sentries.getFirst(), sentries.getLast());
    PeerConnection before = delivers(first, 2, second, QUERY);
    PublicKey relay = before.standing().relay().orElseThrow().nodeKey();

    ListeningNode lost =
        sentries.stream()
            .filter(one -> one.nodeKey.publicKey().equals(relay))
            .findFirst()
            .orElseThrow();
    nodes.remove(lost);
    lost.close();
    await(
        second,
        member(1)
            .and(peer -> !peer.address().equals(before.address()))
            .and(peer -> !peer.usesThirdPartyRelay()));

    assertThat(delivers(second, 1, first, QUERY).standing().advertisedAddress()).isEmpty();
    assertThat(first.connections()).allMatch(peer -> peer.isTunnel() || peer.isOwnSentry());
    assertThat(seed.outsider("127.0.0.9").read(GenesisMessage.Endpoints.class).endpoints())
        .hasSize(2)
        .allSatisfy(
            signed ->
                assertThat(signed.endpoint().nodeKeysByAddress())
                    .isNotEmpty()
                    .doesNotContainKey(SECRET));
  }

  /**
   * Once it is slow, it hides the end of its tunnels, and passes on their data only when told to.
   */
  private static final class DrippingRelay implements PeerInterceptor {
    private final Map<PeerConnection, Queue<PeerMessage>> held = new ConcurrentHashMap<>();
    private volatile boolean slow;

    @Override
    public boolean interceptOutgoing(PeerConnection to, PeerMessage message, Runnable written) {
      if (slow && message instanceof TunnelData) {
        held.computeIfAbsent(to, first -> new ConcurrentLinkedQueue<>()).add(message);
        written.run();
        return true;
      }
      return slow && message instanceof TunnelClose;
    }

    void drip() {
      held.forEach(
          (to, frames) ->
              Optional.ofNullable(frames.poll())
                  .ifPresent(next -> PeerInterceptor.transmit(to, next, () -> {})));
    }
  }

  @Test
  void aTunnelThatIsSlowButNeverSilentIsReplacedAtBothEnds() {
    DrippingRelay byzantine = new DrippingRelay();
    ListeningNode relay = start(3, SentrySettings.NONE, byzantine);
    Queue<Departure> departures = new ConcurrentLinkedQueue<>();
    PeerInterceptor witness =
        new PeerInterceptor() {
          @Override
          public void onPeerDisconnected(PeerConnection connection, Departure why) {
            departures.add(why);
          }
        };
    ListeningNode first = start(1, SentrySettings.NONE, witness, relay);
    ListeningNode second = start(2, SentrySettings.NONE, witness, relay);
    Predicate<PeerConnection> otherEnd = member(1).or(member(2));
    delivers(first, 2, second, QUERY);
    ListeningNode honest = validator(4, first, second, relay);
    await(honest, member(1).and(peer -> !peer.isTunnel()));
    await(honest, member(2).and(peer -> !peer.isTunnel()));

    byzantine.slow = true;
    AtomicInteger polls = new AtomicInteger();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(
            () -> {
              List<PeerConnection> ends =
                  Stream.of(first, second)
                      .flatMap(node -> node.connections().stream())
                      .filter(otherEnd)
                      .toList();
              ends.forEach(end -> end.send(new PeerMessage.Ping(0)));
              if (polls.incrementAndGet() % 25 == 0) {
                byzantine.drip();
              }
              assertThat(ends)
                  .hasSize(2)
                  .allMatch(
                      end -> end.standing().relay().orElseThrow().memberKeys().contains(v(4)));
            });

    assertThat(departures).contains(Departure.byThisNode(GoodbyeReason.TOO_SLOW));
  }

  @Test
  void aSentryAsksItsValidatorForTheNextGenesis() {
    ListeningNode sentry = sentry(5, 1);
    behind(1, sentry);
    await(sentry, member(1));
    TestProbe<PeerConnection.Event> search = sentry.kit.createTestProbe();

    sentry.peers.tell(
        new Peers.Bootstrap(
            Optional.of(
                Recipient.of(Destination.GENESIS_SEARCH, search.getRef(), event -> event))));

    assertThat(
            search
                .expectMessageClass(PeerConnection.Opened.class, ListeningNode.PATIENCE)
                .connection())
        .matches(member(1));
  }

  @Test
  void aValidatorOffersTheGenesisToASentryThatRefusesItsChains() {
    ListeningNode sentry = sentry(5, 1);
    GenesisPairId other = Pairs.testnet(ListeningNode.MEMBERS, 2000).id();

    behind(1, sentry)
        .peers
        .tell(new Peers.Serve(other, Scope.FULL, true, ListeningNode.MEMBERS, List.of()));

    assertThat(await(sentry, peer -> peer.scope() == Scope.BOOTSTRAP).isPrivatePeer()).isTrue();
  }

  @Test
  void aNamedNodeSharesTheBudgetOnlyIfItAgreesAndNeverReachesConsensus() throws IOException {
    ListeningNode node = validator(1);
    Dialer named = node.outsider("127.0.0.77");
    named.send(
        new GenesisMessage.Endpoints(
            List.of(
                SignedEndpoint.sign(
                    new Endpoint(
                        NetworkId.TESTNET,
                        v(2),
                        v(2),
                        Optional.empty(),
                        1,
                        List.of(new Endpoint.Sentry(named.nodeKey.publicKey(), SECRET))),
                    Actors.pair(2)))));
    assertThat(await(node, peer -> !peer.standing().sentryRole().namedBy().isEmpty()).quotaKey())
        .isEmpty();
    named.send(new TunnelOpen(1, v(1), false));
    assertThat(named.read(TunnelClose.class).cause()).isEqualTo(Cause.UNTRUSTED);

    PeerMessage request = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);
    named.send(new Routes(List.of(v(3), v(2)), List.of(), List.of(), List.of()));
    named.send(QUERY);
    named.send(request);

    PeerConnection.Received first = node.next(PeerConnection.Received.class);
    assertThat(first.message()).isEqualTo(request);
    assertThat(first.connection().guardedMembers()).containsExactly(v(2));
    assertThat(first.connection().quotaKey()).contains(v(2));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.11, true",
    "fd00::1, true",
    "127.0.0.1, true",
    "203.0.113.9, false",
    "2001:db8::1, false"
  })
  void aPrivateValidatorAcceptsOnlyPrivateHosts(String host, boolean accepted) {
    assertThat(
            new SentrySettings(nodeKeys(5), Set.of())
                .allowsInboundFrom(InetAddresses.forString(host)))
        .isEqualTo(accepted);
  }
}

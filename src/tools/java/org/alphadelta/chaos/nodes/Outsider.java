package org.alphadelta.chaos.nodes;

import static org.alphadelta.chaos.nodes.NodeAudit.expect;

import com.google.common.net.InetAddresses;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.PeerJson;
import org.alphadelta.api.json.NodeApi.PeersJson;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.Endpoint;
import org.alphadelta.wire.Frames;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.SignedEndpoint;
import org.alphadelta.wire.TunnelMessage;
import org.alphadelta.wire.Wanted;
import org.alphadelta.wire.WireMessage;

/**
 * Visits a node as an untrusted peer, which must be served within its limits and sent away when it
 * breaks a rule. The node must be simulated and public, and have the default settings.
 */
final class Outsider {
  /** No node of a run has an address in this subnet. */
  static final String HOST = "127.250.0.1";

  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int HANDSHAKE_MILLIS = 10_000;
  private static final int SLOTS_PER_ADDRESS = 16;

  /** These cost about a second of the budget for untrusted peers. */
  private static final int PINGS = 500;

  private static final int REQUESTS = 5;

  private static final Signature FORGED = Signature.of(new byte[Signature.LENGTH]);

  private final LiveMember node;
  private final GenesisPairId pair;
  private final SecureRandom random = new SecureRandom();
  private final Set<PublicKey> keys = new HashSet<>();
  private final List<Socket> sockets = new ArrayList<>();
  private String awaited = "a connection";

  private Outsider(LiveMember node, GenesisPairId pair) {
    this.node = node;
    this.pair = pair;
  }

  /** Records the inspection of one node, which the seed chooses. */
  static void visitOne(RunContext run, OperatorDriver driver, RunFacts facts) {
    Deployment deployment = run.scenario().deployment();
    List<String> nodes =
        driver.stage().running().stream()
            .filter(node -> !deployment.sentries().containsKey(node))
            .filter(node -> driver.place(node) == driver.stage().pair())
            .filter(node -> run.loop().ask(() -> facts.hasNoExcuse(node)))
            .toList();
    if (!nodes.isEmpty()
        && deployment.settings().isEmpty()
        && run.scenario().rules().stream()
            .noneMatch(rule -> rule.does().startsWith(Rule.FLOOD_PREFIX))) {
      String node = nodes.get(Math.floorMod(run.scenario().seed(), nodes.size()));
      Outsider outsider =
          new Outsider(run.homes().node(node).member(), run.homes().pair(driver.stage().pair()));
      Optional<String> flaw = NodeAudit.flaw(outsider::visit);
      driver.record(new Event.Inspected(node, "peers.limited", flaw.isEmpty(), flaw.orElse("")));
    }
  }

  private void visit() {
    try (Closeable unused = this::leave) {
      Socket mute = socket();
      mute.connect(HomeSetup.loopback(node.p2pPort()));
      mute.setSoTimeout(HANDSHAKE_MILLIS);
      beServed();
      offend();
      if (random.nextBoolean()) { // either is dear
        crowd();
      } else {
        awaited = "the end of a connection without a handshake";
        mute.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
    } catch (IOException e) {
      throw new MissionFailed("an untrusted peer waited for " + awaited + ": " + e.getMessage());
    }
    expectListed(0);
  }

  private void beServed() throws IOException {
    KeyPair key = newKey();
    WireClient guest = dial(key);
    PeerMessage.ChainStatus status = await(guest, PeerMessage.ChainStatus.class);
    PeerJson listed = expectListed(1).getFirst();
    expect(
        "its entry for an untrusted peer",
        List.of(listed.validator(), listed.address(), listed.inbound(), listed.pairs()),
        List.of(
            Optional.empty(), Optional.empty(), true, List.of(new Wanted.Pair(pair).toString())));
    expect("whether an untrusted peer has a time of arrival", listed.sinceMillis() > 0, true);
    for (long serial : List.of(1L, 3L, 2L)) {
      guest.send(
          new GenesisMessage.Endpoints(
              List.of(SignedEndpoint.sign(endpoint(key.publicKey(), serial), key))));
    }
    burst(guest);
    for (int i = 0; i < REQUESTS; i++) {
      guest.send(new PeerMessage.BlocksRequest(status.chain(), Integer.MAX_VALUE, 1));
    }
    for (int i = 0; i < REQUESTS; i++) {
      expect(
          "its future blocks", await(guest, PeerMessage.BlocksResponse.class).blocks(), List.of());
    }
    guest.send(new TunnelMessage.TunnelOpen(1, key.publicKey(), false));
    expect(
        "its answer to an untrusted peer's tunnel",
        await(guest, TunnelMessage.TunnelClose.class).cause(),
        TunnelMessage.Cause.UNTRUSTED);
    await(guest, PeerMessage.Ping.class); // a node probes a quiet link
    guest.send(new PeerMessage.Goodbye(GoodbyeReason.STOPPING, "the visit is over"));
    expectListed(0);
    try (WireClient next = dial(newKey())) {
      expect(
          "the gossiped address that it hands on",
          await(next, GenesisMessage.Endpoints.class).endpoints().stream()
              .map(SignedEndpoint::endpoint)
              .filter(one -> keys.contains(one.validator()))
              .toList(),
          List.of(endpoint(key.publicKey(), 3)));
    }
  }

  /** A peer that is over its budget is slowed down, but loses no message. */
  private void burst(WireClient guest) throws IOException {
    List<Double> before = counters();
    long start = System.nanoTime();
    for (int i = 0; i < PINGS; i++) {
      guest.send(new PeerMessage.Ping(i));
    }
    for (int i = 0; i < PINGS; i++) {
      expect("its pong", await(guest, PeerMessage.Pong.class), new PeerMessage.Pong(i));
    }
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    expect(
        "the milliseconds for a burst of pings",
        millis,
        Math.clamp(millis, 400L, PATIENCE.toMillis()));
    List<Double> after = counters();
    expect(
        "the traffic counters that have counted the burst",
        IntStream.range(0, before.size())
            .filter(i -> after.get(i) - before.get(i) >= PINGS)
            .count(),
        4L);
  }

  /** Returns the messages and the bytes of received pings and of sent pongs. */
  private List<Double> counters() {
    return new String(
            node.node().findBytes("/metrics").orElse(Bytes.EMPTY).toArray(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.matches("adn_peer_message.*(received.*\"ping|sent.*\"pong).*"))
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
        .toList();
  }

  private void offend() throws IOException {
    PublicKey key = newKey().publicKey();

    Bytes large = Bytes.of(new byte[Limits.UNASKED_BYTES]);
    offend(new PeerMessage.KeyProof(key, FORGED), GoodbyeReason.MISBEHAVED);
    offend(
        new GenesisMessage.Endpoints(List.of(new SignedEndpoint(endpoint(key, 1), FORGED))),
        GoodbyeReason.MISBEHAVED);
    offend(
        new PeerMessage.BlocksResponse(ChainKind.ALPHA, List.of(large)), GoodbyeReason.MALFORMED);
    offend(new HandshakeMessage.Welcome(Scope.FULL), GoodbyeReason.MALFORMED);
    expectListed(0);
  }

  private void offend(WireMessage offence, GoodbyeReason reason) throws IOException {
    WireClient offender = dial(newKey());
    offender.write(Frames.encode(offence).toArray());
    expect(
        "its goodbye after a bad " + offence.frameKind(),
        await(offender, PeerMessage.Goodbye.class).reason(),
        reason);
  }

  /** The peers of one address get a quarter of the slots, and a newcomer evicts no recent peer. */
  private void crowd() throws IOException {
    for (int i = 0; i < SLOTS_PER_ADDRESS; i++) {
      await(dial(newKey()), PeerMessage.ChainStatus.class);
    }
    expect(
        "its goodbye to one peer too many",
        await(dial(newKey()), PeerMessage.Goodbye.class).reason(),
        GoodbyeReason.SLOT_NEEDED);
    expectListed(SLOTS_PER_ADDRESS);
  }

  private List<PeerJson> expectListed(int count) {
    boolean unused = Waiting.until(PATIENCE, POLL, () -> listed().size() == count);
    List<PeerJson> listed = listed();
    expect("the untrusted peers in its list after " + awaited, listed.size(), count);
    return listed;
  }

  private List<PeerJson> listed() {
    return Json.read(node.node().get("/v1/node/peers"), PeersJson.class).peers().stream()
        .filter(peer -> keys.contains(peer.nodeKey()))
        .toList();
  }

  private <M extends PeerMessage> M await(WireClient client, Class<M> type) throws IOException {
    awaited = "a " + type.getSimpleName();
    for (long end = System.nanoTime() + PATIENCE.toNanos(); System.nanoTime() - end < 0; ) {
      PeerMessage next = client.next();
      if (type.isInstance(next)) {
        return type.cast(next);
      } else if (next.equals(new PeerMessage.Recognition(PeerMessage.Recognition.Verdict.MEMBER))) {
        throw new MissionFailed("it recognized an untrusted peer as a member");
      }
    }
    throw new IOException("none came");
  }

  private Endpoint endpoint(PublicKey key, long serial) {
    return new Endpoint(
        pair.network(), key, key, Optional.of(new ListenAddress(HOST, 9)), serial, List.of());
  }

  private KeyPair newKey() {
    KeyPair key = KeyPair.generate(random);
    keys.add(key.publicKey());
    return key;
  }

  private WireClient dial(KeyPair key) throws IOException {
    awaited = "a handshake";
    Socket socket = socket();
    WireClient client =
        WireClient.dial(
            socket,
            HomeSetup.loopback(node.p2pPort()),
            new Wanted.Pair(pair),
            key,
            Optional.empty());
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return client;
  }

  private Socket socket() throws IOException {
    sockets.add(new Socket());
    sockets.getLast().bind(new InetSocketAddress(InetAddresses.forString(HOST), 0));
    return sockets.getLast();
  }

  private void leave() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}

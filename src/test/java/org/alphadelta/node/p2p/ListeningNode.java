package org.alphadelta.node.p2p;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.TestSystems;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;

/**
 * A node's peer layer on a loopback port, in real time. The test plays its chain. Four validators
 * are members, and 127.0.0.1 is a configured peer.
 */
public final class ListeningNode implements AutoCloseable {
  public static final Committee MEMBERS = Actors.committee(4, 0);
  public static final GenesisPair PAIR = Pairs.testnet(MEMBERS, 1000);
  static final HeapShare SMALL_HEAP = new HeapShare(150L << 20, 40, 64);
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The timeouts that a test can change. */
  public record Patience(Duration handshake, Duration silence) {
    public static final Patience USUAL =
        new Patience(Duration.ofSeconds(20), Duration.ofSeconds(60));

    /** No connection times out during a test. */
    static final Patience ENDLESS = new Patience(Duration.ofMinutes(10), Duration.ofMinutes(10));
  }

  public final ActorTestKit kit =
      TestSystems.startTyped(
          "peers", ConfigFactory.parseString("akka.actor.provider = local, akka.loglevel = ERROR"));
  public final int port;
  public final KeyPair nodeKey;
  public final ActorRef<Peers.Command> peers;

  /** Receives the messages for the ledger, consensus and the mempool. */
  public final TestProbe<PeerConnection.Event> chain = kit.createTestProbe();

  /** Names of the threads on which requests for blocks were read. */
  final Map<PeerClass, String> readers = new ConcurrentHashMap<>();

  /** The peers that are closed with this node. */
  final List<Dialer> dialers = new ArrayList<>();

  public ListeningNode(Path home, Patience patience) {
    this(home, patience, List.of(new ListenAddress("127.0.0.1", 1)));
  }

  /** Starts the node. {@code named} lists the configured peers to dial. */
  public ListeningNode(Path home, Patience patience, List<ListenAddress> named) {
    this(home, patience, named, PeerInterceptor.NONE);
  }

  public ListeningNode(
      Path home, Patience patience, List<ListenAddress> named, PeerInterceptor interceptor) {
    this(Pairs.observer(home, PAIR), patience, named, interceptor);
  }

  public ListeningNode(
      NodeEnvironment environment,
      Patience patience,
      List<ListenAddress> named,
      PeerInterceptor interceptor) {
    this(
        environment,
        patience,
        named,
        interceptor,
        settings -> settings,
        KeyPair.generate(new SecureRandom()));
  }

  public ListeningNode(
      NodeEnvironment environment,
      Patience patience,
      List<ListenAddress> named,
      PeerInterceptor interceptor,
      UnaryOperator<PeerSettings> adjust,
      KeyPair nodeKey) {
    this.nodeKey = nodeKey;
    this.port = Ports.free(1, (int) ProcessHandle.current().pid()).getFirst();
    PeerSettings settings =
        new PeerSettings(
            nodeKey,
            NodeTls.of(nodeKey),
            new ListenAddress("127.0.0.1", port),
            Optional.empty(),
            named.stream()
                .collect(Collectors.toMap(address -> address, address -> Optional.empty())),
            SentrySettings.NONE,
            SMALL_HEAP,
            patience.handshake(),
            patience.silence(),
            "test",
            InstantSource.system(),
            MonotonicClock.system(),
            interceptor);
    environment.processorDemand().beginWork(); // so that the budgets of peers apply
    this.peers = kit.spawn(Peers.create(adjust.apply(settings), environment));
    serve(chain.getRef());
    try {
      PeerPort.bind(kit.system(), settings, accepted -> peers.tell(new Peers.Incoming(accepted)));
    } catch (IOException e) {
      throw new IllegalStateException("port " + port, e);
    }
  }

  Dialer keep(Dialer dialer) {
    dialers.add(dialer);
    return dialer;
  }

  /** Connects an untrusted peer from this address. */
  public Dialer outsider(String from) throws IOException {
    return keep(Dialer.established(from, port, Optional.empty()));
  }

  /** Connects a numbered validator from the configured address. */
  public Dialer member(int validator) throws IOException {
    return keep(Dialer.established("127.0.0.1", port, Optional.of(Actors.pair(validator))));
  }

  public void serve(ActorRef<PeerConnection.Event> to) {
    serve(to, false);
  }

  public void serve(ActorRef<PeerConnection.Event> to, boolean dials) {
    peers.tell(
        new Peers.Serve(
            PAIR.id(),
            Scope.FULL,
            dials,
            MEMBERS,
            List.of(
                Recipient.of(Destination.BLOCK_SERVER, to, this::noteReader),
                Recipient.of(Destination.BLOCK_FETCHER, to, event -> event),
                Recipient.of(Destination.CONSENSUS, to, event -> event),
                Recipient.of(Destination.MEMPOOL, to, event -> event))));
  }

  private PeerConnection.Event noteReader(PeerConnection.Event event) {
    if (event instanceof PeerConnection.Received) {
      readers.put(event.connection().peerClass(), Thread.currentThread().getName());
    }
    return event;
  }

  public List<PeerConnection> connections() {
    return report().all();
  }

  public Peers.Connections report() {
    TestProbe<Peers.Connections> answer = kit.createTestProbe();
    peers.tell(new Peers.Connected(answer.getRef()));
    return answer.receiveMessage(PATIENCE);
  }

  /** Returns the next event of this type, skipping others. */
  public <E extends PeerConnection.Event> E next(Class<E> type) {
    while (true) {
      PeerConnection.Event event = chain.receiveMessage(PATIENCE);
      if (type.isInstance(event)) {
        return type.cast(event);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Dialer dialer : dialers) {
      dialer.close();
    }
    kit.shutdownTestKit();
  }
}

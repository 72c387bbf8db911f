package org.alphadelta.node.p2p.mesh;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.ConnectionOrigin;
import org.alphadelta.node.p2p.Dial;
import org.alphadelta.node.p2p.Dialing;
import org.alphadelta.node.p2p.HandshakeFactory;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerBudgets;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerPort;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.PeerSocket;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.budget.Bans;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.node.p2p.tunnel.TunnelChannel;
import org.alphadelta.node.p2p.tunnel.TunnelPlan;
import org.alphadelta.node.p2p.tunnel.Tunnels;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Starts a {@link Peer} actor for each accepted or dialed connection, subject to bans and to the
 * limits on handshakes. It runs inside the {@link Peers} actor.
 */
final class PeerConnector {
  /**
   * The dispatcher for connections from untrusted hosts. It has its own thread, so that decrypting
   * and decoding their traffic never delays a vote. It also runs the cryptography of all TLS
   * handshakes.
   */
  private static final String UNTRUSTED_DISPATCHER = "adn-untrusted-dispatcher";

  private static final String MEMBERS_DISPATCHER = "adn-members-dispatcher";
  private final NodeEnvironment environment;
  private final PeerBudgets budgets;
  private final Handshakes<PeerPort.Accepted, ActorRef<Peer.Command>> handshakes;
  private final Bans bans = new Bans();
  private final Tunnels tunnels;

  /**
   * The accepted tunnels that are in their handshake, oldest first, by the account of their relay.
   */
  private final ListMultimap<CostAccount, ActorRef<Peer.Command>> tunnelHandshakes =
      ArrayListMultimap.create();

  /** The live {@link Peer} actors, including those in a handshake or closing. */
  private final Set<ActorRef<Peer.Command>> alive = new LinkedHashSet<>();

  private final ActorContext<Peers.Command> context;
  private final PeerSettings settings;
  private final ServedPairs served;
  private final KnownHosts hosts;

  /** The established connections, which handshakes read on their own threads. */
  private volatile List<PeerConnection> established = List.of();

  PeerConnector(
      ActorContext<Peers.Command> context,
      PeerSettings settings,
      NodeEnvironment environment,
      ServedPairs served,
      KnownHosts hosts) {
    ActorRef<Peers.Command> peers = context.getSelf();
    this.budgets =
        new PeerBudgets(
            settings.memory().createBudget(settings.ticks()),
            new WorkBudget(environment.processorDemand()));
    this.tunnels =
        new Tunnels(
            settings.ticks(),
            budgets.memory(),
            (relay, channel) -> peers.tell(new Peers.TunnelAccepted(relay, channel)));
    this.context = context;
    this.settings = settings;
    this.environment = environment;
    this.served = served;
    this.hosts = hosts;
    this.handshakes = new Handshakes<>(settings.ticks().millis());

    for (String loop : List.of(MEMBERS_DISPATCHER, UNTRUSTED_DISPATCHER)) {
      // Start the socket loops now, because they need file descriptors that may run out later.
      executorOf(loop).execute(() -> {});
    }
  }

  /** Records that a peer's handshake has completed or its connection has closed. */
  void onHandshakeEnded(ActorRef<Peer.Command> peer) {
    handshakes.onHandshakeEnded(peer);
    tunnelHandshakes.values().remove(peer);
  }

  void setEstablished(List<PeerConnection> connections) {
    established = connections;
  }

  Set<ActorRef<Peer.Command>> livePeerActors() {
    return Collections.unmodifiableSet(alive);
  }

  /** Records that a peer's actor has stopped. */
  void onPeerStopped(ActorRef<Peer.Command> peer) {
    alive.remove(peer);
  }

  void accept(PeerPort.Accepted connection) {
    AddressRange range = AddressRange.of(connection.from().getAddress());
    if (!settings.sentries().allowsInboundFrom(connection.from().getAddress())) {
      PeerPort.closeQuietly(connection.channel());
    } else if (hosts.isKnown(range)
        && handshakes.tryAdmitKnownHost(hosts.handshakeQuotaOwner(range), nowMillis())) {
      startInboundHandshake(connection, true);
    } else if (isConnectedValidator(range)) {
      PeerPort.closeQuietly(connection.channel()); // the queue would add to its quota
    } else {
      handshakes
          .enqueueOrEvict(range, connection)
          .ifPresent(late -> PeerPort.closeQuietly(late.channel()));
    }
  }

  /**
   * Anybody can advertise a host. Only a connection from there shows that it is the validator's.
   */
  private boolean isConnectedValidator(AddressRange host) {
    return hosts.handshakeQuotaOwner(host) instanceof PublicKey validator
        && established.stream()
            .anyMatch(
                peer ->
                    peer.standing().range().equals(Optional.of(host))
                        && peer.quotaKey().equals(Optional.of(validator)));
  }

  /**
   * Starts the handshake of the next queued inbound connection, if the limits allow it. First it
   * closes slow connections that keep others waiting: those that take too long over their
   * handshake, and the one that holds the most memory in a slow transfer.
   *
   * @param slots the current number of connection slots
   * @return whether connections still wait for a handshake or for memory
   */
  boolean evictSlowAndStartNextHandshake(int slots) {
    handshakes
        .findOverdue(nowMillis())
        .forEach(
            peer ->
                peer.tell(new Peer.Close(GoodbyeReason.SLOT_NEEDED, "the handshake is too slow")));
    budgets.memory().tick();
    // Tunnels have their own limit. A validator could otherwise stall some, and keep everybody out.
    if (alive.size() - tunnelHandshakes.size() < slots + 2 * Handshakes.MAX) {
      handshakes
          .dequeueIfAllowed(nowMillis())
          .ifPresent(connection -> startInboundHandshake(connection, false));
    }
    return handshakes.hasWaiting() || budgets.memory().hasWaitingLeases();
  }

  private void startInboundHandshake(PeerPort.Accepted connection, boolean known) {
    InetSocketAddress from = connection.from();
    AddressRange range = AddressRange.of(from.getAddress());
    ConnectionOrigin origin =
        new ConnectionOrigin.Listened(ListenAddress.of(from).toString(), range);
    if (bans.isBanned(origin.costAccount(), nowMillis())) {
      PeerPort.closeQuietly(connection.channel());
      return;
    }
    ActorRef<Peer.Command> peer =
        spawnPeer(
            origin,
            CompletableFuture.completedFuture(connection.channel()),
            hosts.isKnown(range) ? MEMBERS_DISPATCHER : UNTRUSTED_DISPATCHER,
            Optional.empty());
    handshakes.onHandshakeStarted(peer, known, nowMillis());
  }

  PeerMemory memory() {
    return budgets.memory();
  }

  Tunnels tunnels() {
    return tunnels;
  }

  /** Starts the connection on a tunnel that this node has opened. */
  void spawnPeerOnOpenedTunnel(TunnelPlan.Opened tunnel) {
    spawnPeer(
        new ConnectionOrigin.Tunneled(tunnel.relay(), Optional.of(tunnel)),
        CompletableFuture.completedFuture(tunnel.channel()),
        MEMBERS_DISPATCHER,
        Optional.empty());
  }

  /**
   * Accepts a tunnel. If too many are in their handshake, the relay with the most loses its oldest.
   */
  void acceptTunnel(Neighbor relay, TunnelChannel channel) {
    ConnectionOrigin origin = new ConnectionOrigin.Tunneled(relay, Optional.empty());
    tunnelHandshakes.put(
        origin.costAccount(),
        spawnPeer(
            origin,
            CompletableFuture.completedFuture(channel),
            MEMBERS_DISPATCHER,
            Optional.empty()));
    if (tunnelHandshakes.size() > Handshakes.BURST_OF_KNOWN) {
      Collections.max(
              Multimaps.asMap(tunnelHandshakes).values(), Comparator.comparingInt(List::size))
          .removeFirst()
          .tell(
              new Peer.Close(GoodbyeReason.SLOT_NEEDED, "too many tunnels are in their handshake"));
    }
  }

  void ban(ConnectionOrigin origin) {
    if (origin instanceof ConnectionOrigin.Tunneled) {
      return; // a relay cannot see what it carries
    }
    bans.add(origin.costAccount(), nowMillis());

    LogCode.PEER_BANNED.log(
        "{} is banned for a minute: it sent too many TLS records without data", origin.address());
  }

  void dial(Dialing.Attempt attempt, ListenAddress source, Dialing dialing) {
    ConnectionOrigin origin =
        new ConnectionOrigin.Dialed(
            attempt,
            Optional.ofNullable(settings.peers().get(attempt.address())).flatMap(key -> key),
            source);
    if (bans.isBanned(origin.costAccount(), nowMillis())) {
      dialing.recordFailure(attempt, nowMillis());
      return;
    }
    CompletableFuture<SocketChannel> channel =
        Dial.start(
            attempt.address(), dialing.countTries(attempt), dialing.ownAddresses(nowMillis()));
    ActorRef<Peer.Command> peer =
        spawnPeer(origin, channel, MEMBERS_DISPATCHER, Optional.of(attempt));
    dialing.onDialStarted(attempt, peer);
  }

  private ActorRef<Peer.Command> spawnPeer(
      ConnectionOrigin origin,
      CompletableFuture<? extends ByteChannel> channel,
      String dispatcher,
      Optional<Dialing.Attempt> attempt) {
    ActorRef<Peer.Command> peer =
        context.spawnAnonymous(
            Peer.create(
                new Peer.Shared(
                    new HandshakeFactory(
                        settings, environment, served.admissionPolicy(), served.keysToProve()),
                    budgets,
                    tunnels,
                    () -> established,
                    report -> context.getSelf().tell(new Peers.Reported(report))),
                new PeerSocket.Connection(origin, channel, executorOf(UNTRUSTED_DISPATCHER))),
            DispatcherSelector.fromConfig(dispatcher));
    alive.add(peer);
    context.watchWith(peer, new Peers.Ended(peer, attempt));
    return peer;
  }

  private Executor executorOf(String dispatcher) {
    return context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher));
  }

  private long nowMillis() {
    return settings.ticks().millis();
  }
}

package org.alphadelta.node.p2p.mesh;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.ConnectionOrigin;
import org.alphadelta.node.p2p.Dialing;
import org.alphadelta.node.p2p.KeySigning;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerPort;
import org.alphadelta.node.p2p.PeerReport;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.node.p2p.tunnel.Neighbors;
import org.alphadelta.node.p2p.tunnel.TunnelChannel;
import org.alphadelta.node.p2p.tunnel.TunnelPlan;
import org.alphadelta.node.p2p.tunnel.Tunnels;
import org.alphadelta.node.runtime.ChildFailures;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * Introduces each peer connection to the actors that receive its messages, and gossips addresses.
 * {@link PeerConnector} opens the connections, and {@link OpenConnections} decides which stay.
 */
public final class Peers extends AbstractOnMessageBehavior<Peers.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Makes a chain pair (an Alpha and a Delta chain) available to peers. Send the command again to
   * add recipients.
   *
   * @param dial whether this node dials the committee members of these chains
   * @param members the committee, whose members get reserved connection slots. It counts only until
   *     the first {@link Follow}.
   * @param recipients the actors that receive peer messages about these chains
   */
  public record Serve(
      GenesisPairId pair,
      Scope scope,
      boolean dial,
      Committee members,
      List<Recipient<?>> recipients)
      implements Command {
    public Serve {
      recipients = List.copyOf(recipients);
    }
  }

  /**
   * Serves only the blocks of a pair that this node has left. Its validators lose their rights as
   * members, and its connections are closed, so that only peers which need the blocks come back.
   */
  public record Rest(GenesisPairId pair, List<Recipient<?>> servers) implements Command {}

  /** Sets the members of a chain pair that is served, and reclassifies the open connections. */
  public record Follow(GenesisPairId pair, Members members) implements Command {}

  /**
   * Starts dialing peers to ask them for the genesis, which this node does not have yet. {@code to}
   * is the actor that receives their responses. An empty {@code to} stops the search.
   */
  public record Bootstrap(Optional<Recipient<?>> to) implements Command {}

  /**
   * Registers the actor that answers peers' requests for genesis data, on all connections. {@code
   * refusals} receives any upgrade certificates that a peer sends when it refuses this node's
   * handshake.
   */
  public record ServeGenesis(Recipient<?> store, Consumer<List<UpgradeCertificate>> refusals)
      implements Command {}

  /**
   * Sets the chains that this node currently runs. If a peer asks for chains that this node does
   * not have, the handshake refusal names the current chains.
   */
  public record Run(GenesisPairId current) implements Command {}

  /**
   * Sets the upgrade certificates that this node knows. If a peer asks for chains that this node
   * does not have, the handshake refusal includes the certificates that show which chains replaced
   * them.
   */
  public record Explain(List<UpgradeCertificate> certificates) implements Command {
    public Explain {
      certificates = List.copyOf(certificates);
    }
  }

  /**
   * Announces to the peers of a chain pair that an upgrade of these chains will take effect at
   * Alpha height {@code activation}.
   */
  public record Schedule(GenesisPairId pair, long activation) implements Command {}

  /** Sets the actor that is told of peers that connect and disconnect. */
  public record Report(ActorRef<PeerChange> to) implements Command {}

  public record Connected(ActorRef<Connections> replyTo) implements Command {}

  /**
   * The established connections, in reply to {@link Connected}.
   *
   * @param sinceMillis the time at which each peer came, by node key, in milliseconds since 1970
   * @param upgrade what the peers have announced about an upgrade of the chains that this node
   *     runs; empty if the node runs no chains yet
   * @param foreign for each configured peer that has refused this node's network or genesis, what
   *     it claims to run
   * @param exhausted the validators that have recently exhausted their share of memory or
   *     connections
   * @param fullPeers the number of dialed addresses that keep refusing this node a slot
   * @param full who had the slots of this node, if it has recently had none for a peer
   */
  public record Connections(
      List<PeerConnection> all,
      Map<PublicKey, Long> sinceMillis,
      Optional<UpgradeAnnouncements> upgrade,
      List<ForeignChain> foreign,
      List<PublicKey> exhausted,
      int fullPeers,
      Optional<SlotUsage> full) {
    public Connections {
      all = List.copyOf(all);
      sinceMillis = Map.copyOf(sinceMillis);
    }
  }

  private record EndpointsSigned(KeySigning.Signed<SignedEndpoint> signed) implements Command {}

  /** A connection's actor has stopped. {@code dialed} is present for an outbound connection. */
  record Ended(ActorRef<Peer.Command> peer, Optional<Dialing.Attempt> dialed) implements Command {}

  /** A peer has gossiped addresses. */
  private record AddressesReceived(PeerConnection.Event event) implements Command {}

  private record AddressesChecked(AddressGossip.Checked checked) implements Command {}

  record Reported(PeerReport report) implements Command {}

  /** The peer port has accepted a connection. */
  public record Incoming(PeerPort.Accepted connection) implements Command {}

  record TunnelAccepted(Neighbor relay, TunnelChannel channel) implements Command {}

  private record DialDue() implements Command {}

  private record HandshakeDue() implements Command {}

  private static final Duration DIAL_EVERY = Duration.ofMillis(200);

  /** The interval for a node that has no connection and nobody to dial. */
  private static final Duration ALONE_EVERY = Duration.ofSeconds(1);

  private final TimerScheduler<Command> timers;
  private final PeerSettings settings;
  private final KeySigning signing;
  private final ServedPairs served;
  private final Dialing dialing = new Dialing();
  private final AddressBook book;
  private final SavedEndpoints saved;
  private final KnownHosts hosts;
  private final AddressGossip gossip;
  private final DialPlan plan;
  private final Tunnels tunnels;
  private final TunnelPlan tunnelPlan;
  private final PeerConnector connector;
  private final OpenConnections open;
  private final PeerRoster roster;
  private final Recipient<?> addresses;
  private final StaleNodes stale;
  private final UnreachablePeers unreachable;

  private Duration dialEvery = DIAL_EVERY;
  private List<Signer> shown = List.of();
  private Optional<ActorRef<PeerChange>> changes = Optional.empty();
  private Consumer<List<UpgradeCertificate>> refusals = certificates -> {};

  /** Creates the actor. {@link PeerPort#bind} supplies the inbound connections. */
  public static Behavior<Command> create(PeerSettings settings, NodeEnvironment environment) {
    return WithTimers.setup((context, timers) -> new Peers(context, timers, settings, environment));
  }

  private Peers(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      PeerSettings settings,
      NodeEnvironment environment) {
    super(context);
    this.timers = timers;
    this.settings = settings;
    this.signing = KeySigning.of(context.getSystem());
    this.served = new ServedPairs(environment.pins().network(), environment.keys());
    this.book = new AddressBook(settings, environment, served);
    this.saved =
        new SavedEndpoints(book, environment, SavedEndpoints.spawnWriter(context), nowMillis());
    this.hosts = new KnownHosts(book, nowMillis());
    this.gossip = new AddressGossip(book, new OwnEndpoints(settings, served), environment.checks());
    this.plan = new DialPlan(settings, environment, served, book, dialing);
    this.connector = new PeerConnector(context, settings, environment, served, hosts);
    this.tunnels = connector.tunnels();
    this.tunnelPlan = new TunnelPlan(tunnels);
    this.roster = new PeerRoster(settings.clock(), this::publishPeerChange);
    this.open =
        new OpenConnections(
            settings,
            book,
            hosts,
            roster,
            new OpenConnections.Listener(
                this::removeConnection, connector.memory()::recordExhaustedShare));
    this.stale = new StaleNodes(settings.nodeKey());
    this.unreachable =
        new UnreachablePeers(settings.peers().keySet(), open::hasDirectConnection, LogCode::log);
    this.addresses = Recipient.of(Destination.ADDRESSES, context.getSelf(), AddressesReceived::new);
    timers.startTimerAtFixedRate(new DialDue(), dialEvery);
    proveAndAdvertiseKeys();
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Serve serve -> servePair(serve);
      case Follow(GenesisPairId pair, Members members) -> updateMembers(pair, members);
      case Rest rest -> serveBlocksOnly(rest);
      case Bootstrap search -> setGenesisSearch(search.to());
      case ServeGenesis serve -> {
        refusals = serve.refusals();
        served.setGenesisStore(serve.store());
        open.all().forEach(connection -> addRecipients(connection, List.of(serve.store())));
      }
      case Run run -> served.setCurrentPair(run.current());
      case Explain explain -> served.setCertificates(explain.certificates());
      case Schedule(GenesisPairId pair, long activation) -> {
        if (served.recordActivationHeight(pair, activation)) {
          open.all().forEach(served::announceUpgrade);
        }
      }
      case Report report -> changes = Optional.of(report.to());
      case Connected ask ->
          ask.replyTo()
              .tell(
                  new Connections(
                      open.all(),
                      roster.connectedSinceMillis(),
                      served.upgradeAnnouncements(open.all()),
                      unreachable.listForeignChains(),
                      connector.memory().exhaustedValidators().stream()
                          .filter(served::isMember)
                          .toList(),
                      dialing.countPeersWithoutFreeSlot(nowMillis()),
                      open.usageIfRecentlyFull()));
      case EndpointsSigned(var signed) -> {
        gossip.ownEndpoints().onSigned(signed, nowMillis());
        AddressGossip.broadcastEndpoints(open.all(), signed.results());
      }
      case Ended ended -> onPeerStopped(ended);
      case AddressesReceived(PeerConnection.Event event) -> {
        if (event instanceof PeerConnection.Received received) {
          ActorRef<Command> self = getContext().getSelf();
          gossip.verifyInBackground(
              received, nowMillis(), checked -> self.tell(new AddressesChecked(checked)));
        }
      }
      case AddressesChecked(AddressGossip.Checked checked) -> {
        gossip.onEndpointsChecked(checked, nowMillis());
        storeForwardAndDialDueEndpoints();
      }
      case Reported(PeerReport report) -> onPeerReport(report);
      case Incoming incoming -> {
        connector.accept(incoming.connection());
        startQueuedHandshakes();
        setMaintenanceInterval(DIAL_EVERY);
      }
      case TunnelAccepted tunnel -> connector.acceptTunnel(tunnel.relay(), tunnel.channel());
      case HandshakeDue due -> startQueuedHandshakes();
      case DialDue due -> maintainConnections();
    }
    return this;
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    return ChildFailures.escalate(signal);
  }

  private void onPeerReport(PeerReport report) {
    switch (report) {
      case PeerReport.Established established -> onEstablished(established.connection());
      case PeerReport.KeyProven(PeerConnection connection, PublicKey key) -> {
        open.onKeyProven(connection, key);
        if (connection.isPrivatePeer()) {
          maintainTunnels();
        }
      }
      case PeerReport.Recognized(PeerConnection connection) -> onRecognizedAsMember(connection);
      case PeerReport.HungUp left -> removeConnection(left.peer());
      case PeerReport.RefusedWith refused -> refusals.accept(refused.certificates());
      case PeerReport.SentryElsewhere(ListenAddress address, Optional<GenesisPairId> held) ->
          dial(plan.sentryFallbackAttempts(address, held, open.slots(), nowMillis()));
      case PeerReport.MovedToLaterNetwork(ListenAddress address) ->
          book.addArchivePortOfHost(address);
      case PeerReport.DialFailed(
              ListenAddress address,
              String reason,
              Optional<ForeignChain> foreign) -> {
        unreachable.onDialFailed(address, reason, nowMillis());
        unreachable.recordForeignChain(address, foreign);
      }
      case PeerReport.ReachedItself(ListenAddress address, SocketAddress remote) -> {
        dialing.recordOwnAddress(remote, nowMillis());
        if (unreachable.tryRecordOwnAddress(address)) {
          LogCode.PEER_SELF.log("the configured peer {} is this node itself", address);
        }
      }
      case PeerReport.AlreadyConnected(ListenAddress address, PublicKey node) ->
          recordNodeAt(address, node);
      case PeerReport.Misled(ListenAddress address, PublicKey node) ->
          book.advertisers(address)
              .forEach(
                  validator ->
                      LogCode.PEER_MISLEADING.log(
                          "validator {} advertises {}, but node {} answers there and does not claim that address",
                          validator,
                          address,
                          node.brief()));
      case PeerReport.Ban(ConnectionOrigin origin) -> connector.ban(origin);
    }
  }

  /** An address makes one node a configured peer, so the node that answered earlier loses that. */
  private void recordNodeAt(ListenAddress address, PublicKey node) {
    Optional<PublicKey> earlier = book.nodeAt(address);
    book.recordNodeAt(address, node);
    earlier.ifPresent(open::reclassifyNode);
    open.reclassifyNode(node);
  }

  private void storeForwardAndDialDueEndpoints() {
    if (gossip.storeAndForwardDue(open::all, nowMillis())) {
      open.onEndpointsChanged();
      dialDueAddresses(); // a member may have moved to a machine that cannot dial this one
    }
  }

  private void maintainConnections() {
    storeForwardAndDialDueEndpoints();
    unreachable.reportReconnected();
    saved.saveIfDue(nowMillis());
    open.all().stream()
        .filter(PeerConnection::isProbablyDead)
        .forEach(c -> dialing.onConnectionEnded(c.peer()));
    hosts.refresh(nowMillis());
    proveAndAdvertiseKeys();
    served
        .upgradeAnnouncements(open.all())
        .ifPresent(u -> stale.takeNewWarnings(u, nowMillis()).forEach(LogCode.PEER_OUTDATED::log));
    plan.genesisSearchConnectionsToClose(open.slots(), nowMillis())
        .forEach(
            peer -> peer.close(GoodbyeReason.SLOT_NEEDED, "trying other peers for the genesis"));
    plan.findExcessWithoutKnownAddress(open.all())
        .forEach(
            peer -> peer.close(GoodbyeReason.SLOT_NEEDED, "no known address leads to this node"));
    dialDueAddresses();
    open.reallocateAndReconnectNewSentries();
    maintainTunnels();
    startQueuedHandshakes();
    setMaintenanceInterval(hasNoPeersOrDialTargets() ? ALONE_EVERY : DIAL_EVERY);
  }

  private boolean hasNoPeersOrDialTargets() {
    return connector.livePeerActors().isEmpty()
        && settings.peers().isEmpty()
        && !served.isSearchingForGenesis()
        && book.endpoints(key -> !book.isOwn(key), nowMillis()).isEmpty();
  }

  private void setMaintenanceInterval(Duration interval) {
    if (!interval.equals(dialEvery)) {
      dialEvery = interval;
      timers.startTimerAtFixedRate(new DialDue(), interval);
    }
  }

  /** Repeats itself for as long as connections wait for a handshake or for memory. */
  private void startQueuedHandshakes() {
    if (!timers.isTimerActive(new HandshakeDue())
        && connector.evictSlowAndStartNextHandshake(
            Math.max(settings.maxPeers(), open.slots().size()))) {
      timers.startSingleTimer(new HandshakeDue(), Duration.ofMillis(Handshakes.PACE_MILLIS));
    }
  }

  private void maintainTunnels() {
    tunnels.setNeighborsAndEndStaleTunnels(neighbors());
    tunnelPlan
        .openDueTunnelsAndAnnounceRoutes(
            neighbors(), plan.tunnelTargets(!shown.isEmpty(), nowMillis()), nowMillis())
        .forEach(connector::spawnPeerOnOpenedTunnel);
  }

  private void dialDueAddresses() {
    dial(plan.selectNextAttempts(open.slots(), nowMillis()));
  }

  private void dial(List<Dialing.Attempt> attempts) {
    attempts.forEach(
        attempt ->
            connector.dial(attempt, book.nodeAddressBehindArchive(attempt.address()), dialing));
  }

  private Neighbors neighbors() {
    return new Neighbors(
        open.all(), shown.stream().map(Signer::publicKey).collect(Collectors.toSet()));
  }

  private void publishPeerChange(PeerChange change) {
    changes.ifPresent(to -> to.tell(change));
  }

  private long nowMillis() {
    return settings.ticks().millis();
  }

  /** A search does not dial the peers to which it has a connection already. */
  private void setGenesisSearch(Optional<Recipient<?>> to) {
    boolean begins = to.isPresent() && !served.isSearchingForGenesis();
    served.setGenesisSearch(to);
    if (begins) {
      open.all().stream()
          .filter(served::isForGenesisSearch)
          .forEach(peer -> addRecipients(peer, List.of(to.orElseThrow())));
    }
  }

  private void servePair(Serve serve) {
    Set<PublicKey> joining = selectNewMembers(serve.members().keys());
    List<Recipient<?>> fresh = served.registerPair(serve);
    onMembersChanged(joining);
    if (fresh.isEmpty()) {
      return; // a second Opened event would reset a recipient's state for the connection
    }
    open.all().stream()
        .filter(connection -> connection.pair().equals(Optional.of(serve.pair())))
        .forEach(connection -> addRecipients(connection, fresh));
    // Dial immediately: the validator misses votes until it is connected.
    dialDueAddresses();
  }

  private void serveBlocksOnly(Rest rest) {
    servePair(new Serve(rest.pair(), Scope.READ_ONLY, false, Committee.EMPTY, rest.servers()));
    open.all().stream()
        .filter(connection -> connection.pair().equals(Optional.of(rest.pair())))
        .forEach(
            connection ->
                connection.close(GoodbyeReason.CHAIN_CHANGED, "this node has left these chains"));
    updateMembers(rest.pair(), Members.of(Committee.EMPTY));
  }

  private void updateMembers(GenesisPairId pair, Members members) {
    Set<PublicKey> joining = selectNewMembers(members.keys());
    served.setMembers(pair, members);
    onMembersChanged(joining);
    dialDueAddresses();
  }

  private Set<PublicKey> selectNewMembers(List<PublicKey> members) {
    return members.stream().filter(key -> !served.isMember(key)).collect(Collectors.toSet());
  }

  private void onMembersChanged(Set<PublicKey> joining) {
    book.removeOwnAndRetiredEndpoints();
    proveAndAdvertiseKeys();
    open.onMembersChanged();
    // These endpoints were not forwarded while their keys were unknown.
    AddressGossip.broadcastEndpoints(open.all(), book.endpoints(joining::contains, nowMillis()));
  }

  /** Until now, the peer may have dropped this node's consensus messages . */
  private void onRecognizedAsMember(PeerConnection connection) {
    if (!served.hasKeys() || !open.all().contains(connection)) {
      return;
    }
    served.recipients(connection).stream()
        .filter(to -> to.destination() == Destination.CONSENSUS)
        .forEach(to -> to.send(new PeerConnection.Opened(connection)));
  }

  /** Proves and advertises this validator's keys, if they have changed or a renewal is due. */
  private void proveAndAdvertiseKeys() {
    List<Signer> now = served.keysToProve();
    if (!now.equals(shown)) {
      shown = now;
      open.all().forEach(connection -> connection.peer().tell(new Peer.Show(now)));
    }
    List<Supplier<SignedEndpoint>> tasks =
        gossip.ownEndpoints().takeDueSigningTasks(now, nowMillis());
    if (!tasks.isEmpty()) {
      ActorRef<Command> self = getContext().getSelf();
      signing.signInBackground(tasks, () -> true, signed -> self.tell(new EndpointsSigned(signed)));
    }
  }

  /**
   * Adds actors as recipients of a connection's messages. Each new recipient is told that the
   * connection is open before it receives any message from it.
   */
  private void addRecipients(PeerConnection connection, List<Recipient<?>> fresh) {
    fresh.stream()
        .filter(to -> to.canReceiveIn(connection.scope()))
        .forEach(to -> to.send(new PeerConnection.Opened(connection)));
    List<Recipient<?>> all = new ArrayList<>(served.recipients(connection));
    all.add(addresses);
    connection.peer().tell(new Peer.Route(all));
  }

  private void onEstablished(PeerConnection connection) {
    connector.onHandshakeEnded(connection.peer());
    dialing
        .onEstablished(connection.peer())
        .ifPresent(attempt -> recordNodeAt(attempt.address(), connection.nodeKey()));
    if (!open.admitOrClose(connection)) {
      return;
    }
    tunnels.setNeighborsAndEndStaleTunnels(neighbors());
    connector.setEstablished(open.all());
    gossip.ownEndpoints().recordSentryAddress(connection);
    settings.interceptor().onPeerConnected(connection);
    addRecipients(connection, served.recipients(connection));
    OpenConnections.sendMembershipVerdict(connection);
    if (served.hasKeys()) {
      connection.peer().tell(new Peer.Show(shown)); // they may have changed since the dial
    }
    gossip.sendKnownEndpoints(connection, nowMillis());
    served.announceUpgrade(connection); // it may have been scheduled after the hello
  }

  private void removeConnection(ActorRef<Peer.Command> peer) {
    connector.onHandshakeEnded(peer);
    open.remove(peer).ifPresent(this::onConnectionClosed);
  }

  private void onConnectionClosed(PeerConnection connection) {
    tunnels.setNeighborsAndEndStaleTunnels(neighbors());
    connector.setEstablished(open.all());
    roster.onConnectionClosed(connection);
    if (connection.standing().departure().isForLackOfSlot()) {
      dialing
          .recordSlotRefusal(connection.peer(), nowMillis())
          .ifPresent(
              address ->
                  LogCode.PEER_FULL.log(
                      "the peer at {} is full: it has no connection slot for this node. The node keeps trying, with longer pauses.",
                      address));
    }
    settings.interceptor().onPeerDisconnected(connection, connection.standing().departure());
    served.recipients(connection).forEach(to -> to.send(new PeerConnection.Closed(connection)));
  }

  private void onPeerStopped(Ended ended) {
    removeConnection(ended.peer());
    connector.onPeerStopped(ended.peer());
    dialing.onConnectionEnded(ended.peer());
    ended
        .dialed()
        .filter(attempt -> !plan.isDialUnnecessary(attempt, open.slots()))
        .ifPresent(attempt -> dialing.recordFailure(attempt, nowMillis()));
  }
}

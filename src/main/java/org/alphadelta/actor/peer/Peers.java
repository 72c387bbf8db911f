package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.RateLimitedLog;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.Scope;

/**
 * Listens, dials, and tells the chains and the genesis store about connections. Of messages it
 * handles only addresses of nodes.
 */
public final class Peers extends AbstractOnMessageBehavior<Peers.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Dial for this pair, and accept dialers for it; slots of committee members are reserved.
   * Messages for the pair go to {@code recipients}, to which later calls may add.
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

  /** Dial to find a genesis, or stop doing so. */
  public record Bootstrap(Optional<Recipient<?>> to) implements Command {}

  /**
   * The genesis store, which takes part in every connection; {@code refusals} takes the
   * certificates of peers that refused us.
   */
  public record ServeGenesis(Recipient<?> store, Consumer<List<UpgradeCertificate>> refusals)
      implements Command {}

  /** From now on refusals to dialers of other chains name this pair as the one that is run. */
  public record Run(GenesisPairId current) implements Command {}

  /** From now on refusals to dialers of other chains carry these certificates. */
  public record Explain(List<UpgradeCertificate> certificates) implements Command {
    public Explain {
      certificates = List.copyOf(certificates);
    }
  }

  /** This pair's Alpha will activate an upgrade at this height: hellos announce it from now on. */
  public record Schedule(GenesisPairId pair, long activation) implements Command {}

  public record Connected(ActorRef<Connections> replyTo) implements Command {}

  /** {@code upgrade}: who knows of the upgrade of the pair that runs; empty before one does. */
  public record Connections(List<PeerConnection> all, Optional<UpgradeAnnouncements> upgrade) {
    public Connections {
      all = List.copyOf(all);
    }
  }

  /** A peer's handshake is complete. */
  record Established(PeerConnection connection) implements Command {}

  /** The socket of a connection is closed; some of its messages are still being handled. */
  record HungUp(ActorRef<Peer.Command> peer) implements Command {}

  /** Nothing of a connection is left; {@code dialed} is its attempt. */
  record Ended(ActorRef<Peer.Command> peer, Optional<Dialing.Attempt> dialed) implements Command {}

  /** A peer sent addresses of nodes. */
  private record AddressesCame(PeerConnection.Event event) implements Command {}

  private record AddressesChecked(AddressGossip.Checked checked) implements Command {}

  /** A peer of another chain refused us, with certificates that explain why. */
  record RefusedWith(List<UpgradeCertificate> certificates) implements Command {}

  /** The node that was dialed here refused us, and says that it runs a later network. */
  record WentOn(ListenAddress address) implements Command {}

  record Ban(ConnectionOrigin origin) implements Command {}

  record Incoming(PeerPort.Accepted connection) implements Command {}

  private record DialDue() implements Command {}

  private record HandshakeDue() implements Command {}

  private static final Duration DIAL_EVERY = Duration.ofMillis(200);

  /** TLS and frames of hosts that nobody named never keep a vote waiting for a thread. */
  private static final String STRANGERS_DISPATCHER = "adn-strangers-dispatcher";

  private static final String MEMBERS_DISPATCHER = "adn-members-dispatcher";

  private final PeerSettings settings;
  private final NodeEnvironment environment;
  private final PeerBudgets budgets;
  private final ServedPairs served;
  private final Map<ActorRef<Peer.Command>, ConnectionSlots.Slot> connections =
      new LinkedHashMap<>();
  private final Handshakes<PeerPort.Accepted, ActorRef<Peer.Command>> handshakes;
  private final Dialing dialing = new Dialing();
  private final Bans bans = new Bans();
  private final RateLimitedLog banned = new RateLimitedLog(MonotonicClock.system());
  private final AddressBook book;
  private final KnownHosts hosts;
  private final AddressGossip gossip;
  private final DialPlan plan;
  private final ConnectionSlots slots;
  private final Recipient<?> addresses;
  private final StaleNodes stale;
  private Consumer<List<UpgradeCertificate>> refusals = certificates -> {};

  /** Connections of which anything is left, in any phase. */
  private int alive;

  /** Starts on a socket that is already bound, see {@link PeerPort#bind}. */
  public static Behavior<Command> create(PeerSettings settings, NodeEnvironment environment) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new Peers(context, timers, settings, environment)));
  }

  private Peers(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      PeerSettings settings,
      NodeEnvironment environment) {
    super(context);
    this.settings = settings;
    this.environment = environment;
    this.budgets =
        new PeerBudgets(
            new PeerMemory(settings.memory().part(), settings.ticks()), new WorkBudget());
    this.served = new ServedPairs(environment.pins().network());
    this.book = new AddressBook(settings, environment, served, now());
    this.hosts = new KnownHosts(book, now());
    this.gossip = new AddressGossip(book, environment.checks());
    this.plan = new DialPlan(settings, environment, served, book, dialing);
    this.slots = new ConnectionSlots(settings.nodeKey(), settings.maxPeers());
    this.handshakes = new Handshakes<>(now());
    this.stale = new StaleNodes(settings.nodeKey());
    this.addresses = Recipient.of(Destination.ADDRESSES, context.getSelf(), AddressesCame::new);
    for (String loop : List.of(MEMBERS_DISPATCHER, STRANGERS_DISPATCHER)) {
      // A loop takes file descriptors when it starts, and later there may be none.
      context
          .getSystem()
          .dispatchers()
          .lookup(DispatcherSelector.fromConfig(loop))
          .execute(() -> {});
    }
    timers.startTimerWithFixedDelay(new DialDue(), DIAL_EVERY);
    timers.startTimerWithFixedDelay(new HandshakeDue(), Duration.ofMillis(Handshakes.PACE_MILLIS));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Serve serve -> serve(serve);
      case Bootstrap search -> served.search(search.to());
      case ServeGenesis serve -> {
        refusals = serve.refusals();
        served.genesisStore(serve.store());
        connections().forEach(connection -> introduce(connection, List.of(serve.store())));
      }
      case Run run -> served.run(run.current());
      case Explain explain -> served.explain(explain.certificates());
      case Schedule(GenesisPairId pair, long activation) -> {
        if (served.schedule(pair, activation)) {
          connections().forEach(served::announceUpgrade);
        }
      }
      case Connected ask ->
          ask.replyTo().tell(new Connections(connections(), served.announcements(connections())));
      case Established established -> established(established.connection());
      case HungUp left -> hungUp(left.peer());
      case Ended ended -> ended(ended);
      case AddressesCame(PeerConnection.Event event) -> {
        if (event instanceof PeerConnection.Received received) {
          ActorRef<Command> self = getContext().getSelf();
          gossip.received(received, now(), checked -> self.tell(new AddressesChecked(checked)));
        }
      }
      case AddressesChecked(AddressGossip.Checked checked) ->
          gossip.checked(checked, connections(), now());
      case RefusedWith refused -> refusals.accept(refused.certificates());
      case WentOn(ListenAddress address) -> book.handedOver(address);
      case Ban(ConnectionOrigin origin) -> ban(origin);
      case Incoming incoming -> accept(incoming.connection());
      case HandshakeDue due -> beginHandshakes();
      case DialDue due -> {
        hosts.renew(now());
        gossip.renew(connections(), now());
        served
            .announcements(connections())
            .ifPresent(u -> stale.news(u, now()).forEach(getContext().getLog()::warn));
        plan.exhausted(connections.values(), now())
            .forEach(
                told ->
                    told.peer()
                        .tell(new Peer.Close(GoodbyeReason.PLACE_NEEDED, "others are asked now")));
        plan.due(connections.values(), now()).forEach(this::dial);
      }
    }
    return this;
  }

  private long now() {
    return settings.ticks().millis();
  }

  private List<PeerConnection> connections() {
    return connections.values().stream().map(ConnectionSlots.Slot::connection).toList();
  }

  private void serve(Serve serve) {
    List<Recipient<?>> fresh = served.serve(serve);
    connections().forEach(book::classify);
    if (fresh.isEmpty()) {
      return; // a repeated event would make a recipient start over with a connection
    }
    connections().stream()
        .filter(connection -> connection.pair().equals(Optional.of(serve.pair())))
        .forEach(connection -> introduce(connection, fresh));
    // At once: a validator that has changed machines misses votes until it is connected.
    plan.due(connections.values(), now()).forEach(this::dial);
  }

  /** A recipient knows a connection before the first message of it can arrive. */
  private void introduce(PeerConnection connection, List<Recipient<?>> fresh) {
    fresh.stream()
        .filter(to -> to.hears(connection.scope()))
        .forEach(to -> to.tell(new PeerConnection.Opened(connection)));
    List<Recipient<?>> all = new ArrayList<>(served.recipients(connection));
    all.add(addresses);
    connection.peer().tell(new Peer.Route(all));
  }

  private void accept(PeerPort.Accepted connection) {
    AddressRange range = AddressRange.of(connection.from().getAddress());
    if (hosts.isKnown(range) && handshakes.admitsKnown(range, now())) {
      begin(connection, true);
    } else {
      handshakes.offer(range, connection).ifPresent(late -> PeerPort.close(late.channel()));
    }
  }

  private void beginHandshakes() {
    handshakes
        .late(now())
        .forEach(
            peer ->
                peer.tell(new Peer.Close(GoodbyeReason.PLACE_NEEDED, "no handshake, others wait")));
    budgets
        .memory()
        .slowest()
        .ifPresent(
            peer -> peer.tell(new Peer.Close(GoodbyeReason.MISBEHAVED, "too slow, others wait")));
    if (alive < settings.maxPeers() + 2 * Handshakes.MOST) {
      handshakes.next(now()).ifPresent(connection -> begin(connection, false));
    }
  }

  private void begin(PeerPort.Accepted connection, boolean known) {
    InetSocketAddress from = connection.from();
    AddressRange range = AddressRange.of(from.getAddress());
    ConnectionOrigin origin =
        new ConnectionOrigin.Listened(ListenAddress.of(from).toString(), range);
    if (bans.has(origin.account(), now())) {
      PeerPort.close(connection.channel());
      return;
    }
    ActorRef<Peer.Command> peer =
        spawn(
            origin,
            CompletableFuture.completedFuture(connection.channel()),
            hosts.isKnown(range) ? MEMBERS_DISPATCHER : STRANGERS_DISPATCHER,
            Optional.empty());
    handshakes.begun(peer, known, now());
  }

  private void ban(ConnectionOrigin origin) {
    bans.add(origin.account(), now());
    if (banned.isDue()) {
      getContext()
          .getLog()
          .warn(
              "{} is banned for a minute: it sent TLS without content (said once a minute)",
              origin.address());
    }
  }

  private void dial(Dialing.Attempt attempt) {
    ConnectionOrigin origin =
        new ConnectionOrigin.Dialed(
            attempt,
            Optional.ofNullable(settings.peers().get(attempt.address())).flatMap(key -> key));
    if (bans.has(origin.account(), now())) {
      dialing.failed(attempt, now());
      return;
    }
    ActorRef<Peer.Command> peer =
        spawn(origin, PeerPort.dial(attempt.address()), MEMBERS_DISPATCHER, Optional.of(attempt));
    dialing.started(attempt, peer);
  }

  private ActorRef<Peer.Command> spawn(
      ConnectionOrigin origin,
      CompletableFuture<SocketChannel> channel,
      String dispatcher,
      Optional<Dialing.Attempt> attempt) {
    ActorRef<Peer.Command> peer =
        getContext()
            .spawnAnonymous(
                Peer.create(
                    new Peer.Shared(
                        new HandshakeFactory(settings, environment, served.admission()),
                        budgets,
                        getContext().getSelf()),
                    new PeerSocket.Connection(origin, channel)),
                DispatcherSelector.fromConfig(dispatcher));
    alive++;
    getContext().watchWith(peer, new Ended(peer, attempt));
    return peer;
  }

  private void established(PeerConnection connection) {
    handshakes.ended(connection.peer());
    dialing
        .established(connection.peer())
        .ifPresent(attempt -> book.found(attempt.address(), connection.nodeKey()));
    book.classify(connection);
    if (hosts.learn(connection, now())) { // or it would stay on the strangers' thread
      connection.peer().tell(new Peer.Close(GoodbyeReason.PLACE_NEEDED, "connect as a member now"));
      return;
    }
    ConnectionSlots.Slot slot =
        new ConnectionSlots.Slot(
            connection, connection.standing().range().filter(r -> !hosts.isNamed(r)), now());
    ConnectionSlots.Allocation allocation = slots.allocate(slot, connections.values());
    for (ConnectionSlots.Eviction eviction : allocation.evictions()) {
      PeerConnection leaving = eviction.connection();
      leaving.peer().tell(new Peer.Close(eviction.reason(), eviction.text()));
      hungUp(leaving.peer());
    }
    if (!allocation.stays()) {
      return;
    }
    connections.put(connection.peer(), slot);
    introduce(connection, served.recipients(connection));
    gossip.greet(connection, now());
    served.announceUpgrade(connection); // it may be certain only since our hello was written
  }

  private void hungUp(ActorRef<Peer.Command> peer) {
    handshakes.ended(peer);
    ConnectionSlots.Slot slot = connections.remove(peer);
    if (slot != null) {
      served
          .recipients(slot.connection())
          .forEach(to -> to.tell(new PeerConnection.Closed(slot.connection())));
    }
  }

  private void ended(Ended ended) {
    hungUp(ended.peer());
    alive--;
    ended
        .dialed()
        .ifPresent(
            attempt -> {
              dialing.ended(attempt);
              if (!plan.isConnected(attempt, connections.values())) {
                dialing.failed(attempt, now());
              }
            });
  }
}

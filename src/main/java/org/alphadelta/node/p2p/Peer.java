package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.Signer;
import org.alphadelta.node.metrics.PeerMetrics;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.socket.IdleDetector;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.node.p2p.socket.Silence;
import org.alphadelta.node.p2p.socket.TlsRecords;
import org.alphadelta.node.p2p.tunnel.Tunnels;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Text;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * Runs one connection to another node: the handshake, reading and writing frames, and closing.
 *
 * <pre>
 * TLS         -> handshake    the peer has proven its node key
 * handshake   -> established  both sides have accepted each other's hello
 * any of them -> closing      a side refuses or says goodbye, or the peer is slow or silent
 * any of them -> draining     the socket closes, or the handshake times out
 * closing     -> draining     the peer has had time to read the goodbye
 * draining    -> stopped      all received messages are handled, or a minute has passed
 * </pre>
 */
public final class Peer extends AbstractOnMessageBehavior<Peer.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Queues a frame for sending to the peer. {@code written} runs once the frame has been written to
   * the socket.
   */
  public record Send(SharedFrame frame, Optional<Runnable> written) implements Command {}

  /**
   * An actor has finished handling a message from this peer. {@code delivery} is the number that
   * the message was delivered with.
   */
  public record Handled(long delivery) implements Command {}

  /** See {@link PeerConnection.Received#setAside}. */
  public record SetAside(long delivery) implements Command {}

  /** Pings the peer. {@code answered} runs when its pong arrives, which may be never. */
  public record Probe(Runnable answered) implements Command {}

  /** Sends a goodbye and closes the connection. */
  public record Close(GoodbyeReason reason, String text) implements Command {}

  /** Like {@link Send}, but past the {@link PeerInterceptor}. */
  record Transmit(SharedFrame frame, Runnable written) implements Command {}

  /** Routes a message of the {@link PeerInterceptor} as if it had been read from the socket. */
  record Deliver(PeerMessage message) implements Command {}

  /** Sets the actors that receive this connection's messages. */
  public record Route(List<Recipient<?>> recipients) implements Command {
    public Route {
      recipients = List.copyOf(recipients);
    }
  }

  /** Sets the validator keys that this node proves on the connection. */
  public record Show(List<Signer> keys) implements Command {}

  private record KeysSigned(KeySigning.Signed<PeerMessage.KeyProof> signed) implements Command {}

  private record KeysDue() implements Command {}

  /** The socket is ready for reading or writing. */
  private record SocketDue() implements Command {}

  /**
   * The peer's TLS records exceeded its CPU budget, and the resulting pause in reading is now over.
   */
  private record RecordsPaid() implements Command {}

  private record GoodbyeOver() implements Command {}

  /** The throttling delay of a peer that exceeded its CPU budget is over. */
  private record PauseOver() implements Command {}

  /** Memory has become available for a waiting frame or response. */
  private record MemoryGranted() implements Command {}

  /** Another thread has decoded a large frame. */
  private record Offloaded(CompletableFuture<Runnable> result) implements Command {}

  /** The budget has taken back the memory of this connection. */
  private record Evicted() implements Command {}

  private record RecipientStopped(ActorRef<?> recipient) implements Command {}

  /**
   * The connection has closed, and the actors that received its last messages have not finished
   * handling them within {@link #HANDLING_TIME}.
   */
  private record HandlingLate() implements Command {}

  private record HandshakeLate() implements Command {}

  private record Quiet() implements Command {}

  private record SilenceTick() implements Command {}

  /**
   * The delay between sending a goodbye message and closing the socket, so that the peer can read
   * the message.
   */
  static final Duration GOODBYE_TIME = Duration.ofMillis(500);

  /**
   * How long this actor stays alive after its socket has closed, waiting for other actors to handle
   * the peer's last messages. Until it stops, those messages still count against the limits for
   * peers.
   */
  private static final Duration HANDLING_TIME = Duration.ofMinutes(1);

  /** Each chain needs only its newest probes: one for consensus, and a few for gossip. */
  private static final int MAX_PROBES = 32;

  private final BoundedMap<Long, Runnable> probes = new BoundedMap<>(MAX_PROBES);

  /** Counts down, so that it never meets the nonces of {@link RoundTrip}. */
  private long probeNonce = Long.MAX_VALUE;

  private final PeerSettings settings;
  private final PeerHandshake handshake;
  private final KeyProver prover;
  private final Consumer<PeerReport> reports;
  private final TimerScheduler<Command> timers;
  private final PeerSocket socket;
  private final PeerMemory.Holder memory;
  private final FrameWriter writer;
  private final PeerReader reader;
  private final Set<ActorRef<?>> watched = new HashSet<>();
  private final RemotePeer other;
  private final ConnectionLog log;
  private final PeerMetrics traffic;
  private final Tunnels tunnels;

  /** The longest tolerated round trip, if this node has opened the connection as a tunnel. */
  private final Optional<Long> patienceTicks;

  private boolean admitted;
  private boolean recognized;
  private boolean closing;
  private boolean ended;

  /** Why the socket has closed while another thread was decoding its last frame. */
  private Optional<String> hungUp = Optional.empty();

  /** The dependencies that all connections of a node share. */
  public record Shared(
      HandshakeFactory handshakes,
      PeerBudgets budgets,
      Tunnels tunnels,
      Supplier<List<PeerConnection>> established,
      Consumer<PeerReport> reports) {}

  public static Behavior<Command> create(Shared shared, PeerSocket.Connection connection) {
    return WithTimers.setup((context, timers) -> new Peer(context, timers, shared, connection));
  }

  private Peer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Shared shared,
      PeerSocket.Connection connection) {
    super(context);
    this.timers = timers;
    this.settings = shared.handshakes().settings();
    this.reports = shared.reports();
    this.tunnels = shared.tunnels();
    this.patienceTicks =
        connection.origin() instanceof ConnectionOrigin.Tunneled tunnel
            ? tunnel
                .opened()
                .map(own -> own.patience().dividedBy(Silence.tickDuration(settings.silence())))
            : Optional.empty();
    this.traffic = shared.handshakes().environment().metrics().peers();
    ActorRef<Command> self = context.getSelf();
    this.other = new RemotePeer(connection.origin(), self);
    this.log = new ConnectionLog(other);
    this.memory =
        shared
            .budgets()
            .memory()
            .registerHolder(
                other.costOwner(),
                connection.origin() instanceof ConnectionOrigin.Tunneled
                    ? PeerMemory.Kind.TUNNELED_CONNECTION
                    : PeerMemory.Kind.CONNECTION,
                () -> self.tell(new Evicted()));
    this.reader =
        new PeerReader(
            other,
            new Read(),
            new PeerReader.Budgets(memory, shared.budgets().work()),
            settings.ticks(),
            () -> self.tell(new MemoryGranted()));
    this.socket =
        new PeerSocket(
            connection,
            settings.tls(),
            new TlsRecords(reader::chargeCpu),
            () -> self.tell(new SocketDue()));
    this.writer = new FrameWriter(socket, memory);
    this.prover =
        new KeyProver(
            shared.handshakes().keys(), KeySigning.of(context.getSystem()), new Prove(self));
    this.handshake = new PeerHandshake(shared, other, prover, this::send, this::scheduleClose);
    timers.startSingleTimer(new HandshakeLate(), settings.handshakeTimeout());
    timers.startTimerWithFixedDelay(new Quiet(), settings.silence().dividedBy(2));
    timers.startTimerWithFixedDelay(new SilenceTick(), Silence.tickDuration(settings.silence()));
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      sendShutdownGoodbye();
      prover.close();
      socket.close();
      memory.close();
      reader.releaseAllMemory();
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case SocketDue due -> {
        return performIoAndHandleEvents();
      }
      case RecordsPaid paid -> socket.onPauseOver();
      case GoodbyeOver over -> {
        return closeSocketAndDrain("closed by this node");
      }
      case PauseOver over -> reader.onPauseOver();
      case Handled handled -> {
        reader.onDeliveryHandled(handled.delivery());
        return stopIfDrained();
      }
      case SetAside(long delivery) -> reader.onDeliverySetAside(delivery);
      case RecipientStopped stopped -> {
        reader.onRecipientStopped(stopped.recipient());
        return stopIfDrained();
      }
      case Offloaded(var result) -> {
        result.join().run();
        return hungUp.map(this::closeSocketAndDrain).orElseGet(this::stopIfDrained);
      }
      case MemoryGranted found -> reader.onMemoryGranted();
      case Evicted evicted -> {
        log.logSlowPeer();
        recordDeparture(Departure.byThisNode(GoodbyeReason.TOO_SLOW));
        return closeSocketAndDrain("other peers need its memory");
      }
      case Send send -> sendUnlessIntercepted(send.frame(), send.written().orElse(() -> {}));
      case Probe(Runnable answered) -> {
        probes.put(--probeNonce, answered);
        send(new PeerMessage.Ping(probeNonce));
      }
      case Transmit transmit -> send(transmit.frame(), transmit.written());
      case Deliver deliver -> reader.injectMessage(deliver.message());
      case Route to -> {
        to.recipients().stream()
            .map(Recipient::actor)
            .filter(watched::add)
            .forEach(r -> getContext().watchWith(r, new RecipientStopped(r)));
        startChargingMemory();
        reader.startRouting(to.recipients());
      }
      case Show(List<Signer> keys) -> prover.setKeysToProve(keys);
      case KeysSigned(var signed) -> prover.onSigned(signed);
      case KeysDue due -> prover.onTimer();
      case Close close -> close(close.reason(), close.text());
      case HandshakeLate late -> {
        if (other.connection().isEmpty()) {
          return closeSocketAndDrain(
              "the handshake did not complete within "
                  + settings.handshakeTimeout().toMillis()
                  + " ms");
        }
      }
      case Quiet quiet -> runKeepAlive();
      case SilenceTick tick -> {
        updateCostOwner();
        other.connection().ifPresent(this::onSilenceTick);
      }
      case HandlingLate late -> {
        log.logUnhandledMessages(HANDLING_TIME);
        return Behaviors.stopped();
      }
    }
    return this;
  }

  private Behavior<Command> performIoAndHandleEvents() {
    writer.flush();
    for (PeerSocket.Event event : socket.performIo()) {
      switch (event) {
        case PeerSocket.Identified identified -> {
          if (!closing) {
            handshake.start(identified.key(), socket.remoteAddress());
          }
        }
        case PeerSocket.Received received -> {
          other.connection().ifPresent(connection -> connection.standing().silence().reset());
          recordBytesForRoundTrip(received.bytes().length());
          reader.onBytes(received.bytes(), socket::requestMoreBytes);
        }
        case PeerSocket.Writable now -> writer.onWritable();
        case PeerSocket.Paused paused -> timers.startSingleTimer(new RecordsPaid(), paused.pause());
        case PeerSocket.Flooded flooded -> reports.accept(new PeerReport.Ban(other.origin()));
        case PeerSocket.Closed closed when reader.isDecoding() -> {
          hungUp = Optional.of(closed.reason()); // the frame may be a refusal with certificates
          socket.close();
        }
        case PeerSocket.Closed closed -> {
          return closeSocketAndDrain(closed.reason());
        }
      }
    }
    return this;
  }

  /**
   * From now on the peer pays for the connection's buffers. Until now, the limit on handshakes
   * bounded them.
   */
  private void startChargingMemory() {
    if (!admitted) {
      admitted = true;
      updateCostOwner();
      memory.addBuffered(PeerMemory.CONNECTION_BYTES);
    }
  }

  /** The owner changes when the peer proves a key, or when the committee changes. */
  private void updateCostOwner() {
    if (admitted) {
      CostOwner owner = other.costOwner();
      memory.setOwner(owner);
      socket.chargeTunnelTo(owner);
    }
  }

  /** Reports only once, because each report makes consensus send its messages again. */
  private void onRecognition(PeerConnection connection, PeerMessage.Recognition.Verdict verdict) {
    connection.standing().setRecognition(verdict);
    if (verdict == PeerMessage.Recognition.Verdict.MEMBER && !recognized) {
      recognized = true;
      reports.accept(new PeerReport.Recognized(connection));
    }
  }

  private Behavior<Command> stopIfDrained() {
    return ended && reader.areAllMessagesHandled() ? Behaviors.stopped() : this;
  }

  /** The callbacks through which the reader acts on this connection. */
  private final class Read implements PeerReader.Connection {
    @Override
    public void onFrame(FrameKind kind, int bytes) {
      traffic.recordReceived(kind, bytes);
    }

    @Override
    public void onHandshake(HandshakeMessage message) {
      handshake.onMessage(message);
    }

    @Override
    public void onControl(PeerMessage message) {
      if (message instanceof PeerMessage.Ping ping) {
        send(new PeerMessage.Pong(ping.nonce()));
      } else if (message instanceof PeerMessage.Pong pong) {
        other.connection().ifPresent(c -> c.standing().roundTrip().onPong(pong));
        probes.get(pong.nonce()).ifPresent(Runnable::run);
        probes.remove(pong.nonce());
      } else if (message instanceof TunnelMessage.Routes routes) {
        PeerClassification standing = other.connection().orElseThrow().standing();
        memory.addBuffered(routes.retainedHeapBytes() - standing.routes().retainedHeapBytes());
        standing.setRoutes(routes, settings.nodeKey());
      } else if (message instanceof TunnelMessage ofTunnel) {
        tunnels.onMessage(other.connection().orElseThrow(), ofTunnel);
      } else if (message instanceof PeerMessage.Goodbye goodbye) {
        log.logGoodbye(goodbye);
        recordDeparture(new Departure(Optional.of(goodbye.reason()), true));
        scheduleClose(Duration.ZERO);
      } else if (message instanceof PeerMessage.UpgradeScheduled scheduled) {
        other
            .connection()
            .ifPresent(
                c ->
                    c.standing().setAnnouncedActivationHeight(Optional.of(scheduled.activation())));
      } else if (message instanceof PeerMessage.Recognition(var verdict)) {
        other.connection().ifPresent(c -> onRecognition(c, verdict));
      } else if (message instanceof PeerMessage.KeyProof proof
          && !handshake.tryAcceptKeyProof(proof)) {
        close(GoodbyeReason.MISBEHAVED, "the proof of a validator key has an invalid signature");
      }
    }

    @Override
    public boolean tryIntercept(PeerConnection.Received received) {
      return settings.interceptor().interceptIncoming(received);
    }

    @Override
    public void schedulePauseEnd(Duration pause) {
      timers.startSingleTimer(new PauseOver(), pause);
    }

    @Override
    public void close(GoodbyeReason reason, String text) {
      Peer.this.close(reason, text);
    }

    @Override
    public void offload(Supplier<Runnable> work) {
      ActorRef<Command> self = getContext().getSelf();
      var result =
          CompletableFuture.supplyAsync(
              work, getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking()));
      var unused = result.whenComplete((then, failure) -> self.tell(new Offloaded(result)));
    }
  }

  /** The callbacks through which the prover acts on this connection. */
  private final class Prove implements KeyProver.Connection {
    private final ActorRef<Command> self;

    Prove(ActorRef<Command> self) {
      this.self = self;
    }

    @Override
    public void send(WireMessage message) {
      Peer.this.send(message);
    }

    @Override
    public void scheduleTimer(Duration after) {
      timers.startSingleTimer(new KeysDue(), after);
    }

    @Override
    public void onKeysSigned(KeySigning.Signed<PeerMessage.KeyProof> signed) {
      self.tell(new KeysSigned(signed));
    }
  }

  private void sendUnlessIntercepted(SharedFrame frame, Runnable written) {
    if (!(frame.message() instanceof PeerMessage message
        && settings
            .interceptor()
            .interceptOutgoing(other.connection().orElseThrow(), message, written))) {
      send(frame, written);
    }
  }

  private void send(WireMessage message) {
    send(new SharedFrame(message), () -> {});
  }

  private void send(SharedFrame frame, Runnable written) {
    if (closing || memory.isClosed()) {
      return;
    }
    if (writer.tryEnqueue(frame, written)) {
      recordBytesForRoundTrip(frame.bytes().length());
      traffic.recordSent(frame.message().frameKind(), frame.bytes().length());
    } else if (frame.message() instanceof CompactMessage.MissingResponse large) {
      // The peer then asks for the whole block, of which all peers share one copy.
      send(new CompactMessage.MissingResponse(large.chain(), large.value(), List.of()));
    }
    reader.onFrameSent(frame);
  }

  private void disconnectSlowPeer() {
    log.logSlowPeer();
    recordDeparture(Departure.byThisNode(GoodbyeReason.TOO_SLOW));
    scheduleClose(Duration.ZERO);
  }

  /**
   * Runs the periodic keep-alive check: pings an idle peer, and disconnects a peer that sends
   * nothing or reads nothing. It also pings a peer from which this node has paused reading. That
   * peer's own pings go unanswered, so it would otherwise consider this node dead.
   */
  private void runKeepAlive() {
    IdleDetector.Interval interval = reader.endIdleInterval();
    if (other.connection().isPresent()
        && (interval != IdleDetector.Interval.HEARD || reader.isPaused())) {
      send(new PeerMessage.Ping(0));
    }
    if (interval == IdleDetector.Interval.SILENT) {
      close(GoodbyeReason.SILENT, "nothing received for " + settings.silence().toMillis() + " ms");
    } else if (writer.detectStall()) {
      disconnectSlowPeer();
    }
  }

  private void recordBytesForRoundTrip(int bytes) {
    other.connection().ifPresent(c -> c.standing().roundTrip().recordTraffic(bytes));
  }

  private void pingAndCloseOverdueTunnel(PeerClassification standing) {
    RoundTrip trip = standing.roundTrip();
    trip.tick(standing.silence()).ifPresent(this::send);
    if (patienceTicks.filter(trip::isOverdue).isPresent()) {
      close(GoodbyeReason.TOO_SLOW, "the tunnel delays messages");
    }
  }

  private void onSilenceTick(PeerConnection connection) {
    if (connection.measuresRoundTrip() && !reader.isPaused()) {
      pingAndCloseOverdueTunnel(connection.standing());
    }
    Silence silence = connection.standing().silence();
    if (reader.isPaused() && !closing) {
      silence.reset(); // this node is not reading, so the peer cannot be heard
    } else if (silence.tick() && connection.pair().isPresent()) {
      send(new PeerMessage.Ping(0));
    }
    if (silence.isSilentEnoughToReplace()) {
      memory.evictIfBlockingItsOwner();
    }
  }

  private void close(GoodbyeReason reason, String text) {
    if (closing) {
      return; // a second goodbye would only restart the timer
    }
    log.logClosing(reason, text);
    recordDeparture(Departure.byThisNode(reason));
    if (other.connection().isEmpty()) {
      scheduleClose(Duration.ZERO); // the protocol has no goodbye before the handshake is complete
    } else {
      send(new PeerMessage.Goodbye(reason, Text.sanitize(text)));
      scheduleClose(GOODBYE_TIME);
    }
  }

  /**
   * An open connection's actor stops only with the node. The goodbye is written without waiting, so
   * that no peer can delay a stop . A busy socket may lose it.
   */
  private void sendShutdownGoodbye() {
    if (!closing && hungUp.isEmpty() && other.connection().isPresent()) {
      writer.tryEnqueue(
          new SharedFrame(new PeerMessage.Goodbye(GoodbyeReason.STOPPING, "the node is stopping")),
          () -> {});
      writer.flush();
      socket.flush();
    }
  }

  private void recordDeparture(Departure why) {
    other.connection().ifPresent(connection -> connection.standing().recordDeparture(why));
  }

  private void scheduleClose(Duration after) {
    closing = true;
    prover.close();
    reader.stop();
    timers.startSingleTimer(new GoodbyeOver(), after);
  }

  /**
   * Closes the socket. The actor stays alive until other actors have handled the peer's messages,
   * so that those messages still count against the memory and connection limits.
   */
  private Behavior<Command> closeSocketAndDrain(String reason) {
    hungUp = Optional.empty();
    log.logDisconnect(reason);
    handshake.onSocketClosed(reason);
    prover.close();
    socket.close();
    writer.discardQueuedFrames();
    memory.close();
    closing = true;
    reader.stop();
    reader.releaseUndelivered();
    if (reader.areAllMessagesHandled()) {
      return Behaviors.stopped();
    }
    if (!ended) {
      ended = true;
      timers.cancelAll();
      timers.startSingleTimer(new HandlingLate(), HANDLING_TIME);
      reports.accept(new PeerReport.HungUp(getContext().getSelf()));
    }
    return this;
  }
}

package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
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
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.Handshake;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.HandshakeRejection;
import org.alphadelta.wire.HandshakeResult;
import org.alphadelta.wire.HandshakeState;
import org.alphadelta.wire.HandshakeStep;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.RefusalCode;
import org.alphadelta.wire.Text;
import org.alphadelta.wire.Wanted;
import org.alphadelta.wire.WireMessage;

/**
 * One connection to another operator's node: handshake, frames, limits, and the reason it ended.
 * Each message goes to the recipients of its kind.
 */
public final class Peer extends AbstractOnMessageBehavior<Peer.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Send this message, in the order of its lane. */
  public record Send(SharedFrame frame, Optional<Runnable> written) implements Command {
    public WireMessage message() {
      return frame.message();
    }
  }

  /** A recipient has handled the message with this number. */
  public record Handled(long delivery) implements Command {}

  /** Send a goodbye and close the connection. */
  public record Close(GoodbyeReason reason, String text) implements Command {}

  /** The recipients of messages, from now on. */
  record Route(List<Recipient<?>> recipients) implements Command {
    Route {
      recipients = List.copyOf(recipients);
    }
  }

  /** The socket has something to do. */
  private record SocketDue() implements Command {}

  /** The records that came over the socket are paid for. */
  private record RecordsPaid() implements Command {}

  private record GoodbyeOver() implements Command {}

  /** The pause of a peer that caused too much work is over. */
  private record PauseOver() implements Command {}

  /** There is memory for a frame or an answer that waited for it. */
  private record RoomFound() implements Command {}

  private record RecipientStopped(ActorRef<?> recipient) implements Command {}

  /** Recipients have had time enough for the last messages of a connection that has ended. */
  private record HandlingLate() implements Command {}

  private record HandshakeLate() implements Command {}

  private record Quiet() implements Command {}

  /** Time for the other side to read a goodbye. */
  private static final Duration GOODBYE_TIME = Duration.ofMillis(500);

  /**
   * After its end a connection counts as long as its messages are in mailboxes, but not for ever.
   */
  private static final Duration HANDLING_TIME = Duration.ofMinutes(1);

  private final HandshakeFactory handshakes;
  private final PeerSettings settings;
  private final ConnectionOrigin origin;
  private final ActorRef<Peers.Command> peers;
  private final TimerScheduler<Command> timers;
  private final PeerSocket socket;
  private final FrameWriter writer;
  private final PeerReader reader;
  private final Set<ActorRef<?>> watched = new HashSet<>();
  private final RemotePeer other;
  private final ConnectionLog log;
  private boolean closing;
  private boolean ended;
  private Optional<Handshake> handshake = Optional.empty();
  private HandshakeState state = new HandshakeState.AwaitsHello();

  /** What all connections of a node have in common. */
  record Shared(HandshakeFactory handshakes, PeerBudgets budgets, ActorRef<Peers.Command> peers) {}

  static Behavior<Command> create(Shared shared, PeerSocket.Connection connection) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Peer(context, timers, shared, connection)));
  }

  private Peer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Shared shared,
      PeerSocket.Connection connection) {
    super(context);
    this.timers = timers;
    this.handshakes = shared.handshakes();
    this.settings = handshakes.settings();
    this.origin = connection.origin();
    this.peers = shared.peers();
    ActorRef<Command> self = context.getSelf();
    this.other = new RemotePeer(origin, self);
    this.log = new ConnectionLog(context::getLog, other);
    this.reader =
        new PeerReader(
            other,
            new Read(),
            shared.budgets(),
            settings.ticks(),
            () -> self.tell(new RoomFound()));
    this.socket =
        new PeerSocket(
            connection,
            settings.tls(),
            new TlsRecords(reader::spend),
            () -> self.tell(new SocketDue()));
    this.writer = new FrameWriter(socket, shared.budgets().memory(), other);
    timers.startSingleTimer(new HandshakeLate(), settings.handshakeTimeout());
    timers.startTimerWithFixedDelay(new Quiet(), settings.silence().dividedBy(2));
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      socket.close();
      writer.release();
      reader.giveUp();
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case SocketDue due -> {
        return advanceSocket();
      }
      case RecordsPaid paid -> socket.pauseOver();
      case GoodbyeOver over -> {
        return gone("closed here");
      }
      case PauseOver over -> reader.pauseOver();
      case Handled handled -> {
        reader.handled(handled.delivery());
        return unlessOver();
      }
      case RecipientStopped stopped -> {
        reader.recipientStopped(stopped.recipient());
        return unlessOver();
      }
      case RoomFound found -> reader.roomFound();
      case Send send -> send(send.frame(), send.written().orElse(() -> {}));
      case Route to -> {
        to.recipients().stream()
            .map(Recipient::actor)
            .filter(watched::add)
            .forEach(r -> getContext().watchWith(r, new RecipientStopped(r)));
        reader.route(to.recipients());
      }
      case Close close -> close(close.reason(), close.text());
      case HandshakeLate late -> {
        if (other.connection().isEmpty()) {
          return gone("no handshake in " + settings.handshakeTimeout().toMillis() + " ms");
        }
      }
      case Quiet quiet -> quiet();
      case HandlingLate late -> {
        log.unhandled(HANDLING_TIME);
        return Behaviors.stopped();
      }
    }
    return this;
  }

  private Behavior<Command> advanceSocket() {
    writer.flush();
    for (PeerSocket.Event event : socket.advance()) {
      switch (event) {
        case PeerSocket.Identified identified -> identified(identified.key());
        case PeerSocket.Received received -> reader.received(received.bytes(), socket::askForMore);
        case PeerSocket.Writable now -> writer.writable();
        case PeerSocket.Paused paused -> timers.startSingleTimer(new RecordsPaid(), paused.pause());
        case PeerSocket.Flooded flooded -> peers.tell(new Peers.Ban(origin));
        case PeerSocket.Closed closed -> {
          return gone(closed.reason());
        }
      }
    }
    return this;
  }

  private void identified(PublicKey key) {
    if (closing) {
      return;
    }
    Optional<PublicKey> expected = origin.expected();
    if (expected.isPresent() && !expected.get().equals(key)) {
      log.wrongKey(key, expected.get());
      end(Duration.ZERO);
      return;
    }
    Handshake begun = handshakes.begin(origin, key);
    handshake = Optional.of(begun);
    step(begun.begin());
  }

  private Behavior<Command> unlessOver() {
    return ended && reader.isIdle() ? Behaviors.stopped() : this;
  }

  /** What the reader makes this connection do. */
  private final class Read implements PeerReader.Connection {
    @Override
    public void onHandshake(HandshakeMessage message) {
      handshake.ifPresent(h -> step(h.on(state, message)));
    }

    /** A pong counts as activity and needs nothing more. */
    @Override
    public void onControl(PeerMessage message) {
      if (message instanceof PeerMessage.Ping ping) {
        send(new PeerMessage.Pong(ping.nonce()));
      } else if (message instanceof PeerMessage.Goodbye goodbye) {
        log.goodbye(goodbye);
        end(Duration.ZERO);
      } else if (message instanceof PeerMessage.UpgradeScheduled scheduled) {
        other
            .connection()
            .ifPresent(c -> c.standing().announces(Optional.of(scheduled.activation())));
      }
    }

    @Override
    public void pause(Duration pause) {
      timers.startSingleTimer(new PauseOver(), pause);
    }

    @Override
    public void close(GoodbyeReason reason, String text) {
      Peer.this.close(reason, text);
    }
  }

  private void step(HandshakeStep step) {
    step.send().forEach(this::send);
    switch (step) {
      case HandshakeStep.Continue next -> state = next.state();
      case HandshakeStep.Established established -> established(established.result());
      case HandshakeStep.Failed failed -> refused(failed.rejection());
    }
  }

  private void established(HandshakeResult shaken) {
    timers.cancel(new HandshakeLate());
    peers.tell(new Peers.Established(other.proven(shaken)));
  }

  private void refused(HandshakeRejection rejection) {
    log.refused(origin.side(), rejection);
    if (rejection instanceof HandshakeRejection.RefusedByPeer byPeer
        && byPeer.refusal().code() == RefusalCode.WRONG_GENESIS) {
      peers.tell(new Peers.RefusedWith(byPeer.refusal().certificates()));
      if (origin instanceof ConnectionOrigin.Dialed dialed
          && isOfLaterNetwork(byPeer.refusal().held(), dialed.attempt().wanted())) {
        peers.tell(new Peers.WentOn(dialed.attempt().address()));
      }
    }
    end(GOODBYE_TIME);
  }

  private static boolean isOfLaterNetwork(Optional<GenesisPairId> held, Wanted wanted) {
    return held.filter(pair -> pair.network() != wanted.network())
        .flatMap(pair -> wanted.pairId().map(pair::isLaterThan))
        .orElse(false);
  }

  private void send(WireMessage message) {
    send(new SharedFrame(message), () -> {});
  }

  private void send(SharedFrame frame, Runnable written) {
    if (closing) {
      return;
    }
    reader.sending(frame);
    if (!writer.send(frame, written)) {
      slow();
    }
  }

  private void slow() {
    log.slow();
    end(Duration.ZERO);
  }

  /** A peer that is not read gets no pong, and would take this node for silent without a ping. */
  private void quiet() {
    IdleDetector.Interval interval = reader.heard();
    if (other.connection().isPresent()
        && (interval != IdleDetector.Interval.HEARD || reader.isWaitedFor())) {
      send(new PeerMessage.Ping(0));
    }
    if (interval == IdleDetector.Interval.SILENT) {
      close(GoodbyeReason.SILENT, "nothing heard in " + settings.silence().toMillis() + " ms");
    } else if (writer.isStuck()) {
      slow();
    }
  }

  private void close(GoodbyeReason reason, String text) {
    if (closing) {
      return; // another goodbye would only give the peer more time
    }
    log.closing(reason, text);
    if (other.connection().isEmpty()) {
      end(Duration.ZERO); // before the handshake there is no goodbye
    } else {
      send(new PeerMessage.Goodbye(reason, Text.sentence(text)));
      end(GOODBYE_TIME);
    }
  }

  private void end(Duration after) {
    closing = true;
    reader.stop();
    timers.startSingleTimer(new GoodbyeOver(), after);
  }

  /** The socket is closed; what the peer has sent counts on until it is handled. */
  private Behavior<Command> gone(String reason) {
    log.gone(reason);
    socket.close();
    writer.release();
    closing = true;
    reader.stop();
    reader.release();
    if (reader.isIdle()) {
      return Behaviors.stopped();
    }
    if (!ended) {
      ended = true;
      timers.cancelAll();
      timers.startSingleTimer(new HandlingLate(), HANDLING_TIME);
      peers.tell(new Peers.HungUp(getContext().getSelf()));
    }
    return this;
  }
}

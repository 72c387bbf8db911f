package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import akka.util.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.wire.Cost;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.Envelope;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.WireMessage;

/**
 * The receiving half of one connection: takes frames one by one, only as fast as this node can
 * handle them, and lets the socket go on when it wants more.
 */
final class PeerReader {
  /** What the connection does with what is read. */
  interface Connection {
    void onHandshake(HandshakeMessage message);

    /** A message for the connection itself. */
    void onControl(PeerMessage message);

    /** Call {@link #pauseOver} after that time. */
    void pause(Duration pause);

    void close(GoodbyeReason reason, String text);
  }

  /** Of a long frame so many bytes are paid for at a time: all strangers wait for a debt of one. */
  private static final int INSTALMENT_BYTES = 16 * 1024;

  private final RemotePeer other;
  private final Connection connection;
  private final PeerBudgets budgets;
  private final MonotonicClock clock;
  private final FrameReceiver receiver;
  private final MessageRouter router;
  private final ReadGate gate = new ReadGate();
  private final IdleDetector idle = new IdleDetector();
  private Optional<Runnable> unread = Optional.empty();
  private boolean stopped;

  /** An uninvited peer pays for bytes as they come, whatever becomes of them. */
  private long unpaidBytes;

  /** {@code roomFound} runs on any thread; {@link #roomFound} is to be called then. */
  PeerReader(
      RemotePeer other,
      Connection connection,
      PeerBudgets budgets,
      MonotonicClock clock,
      Runnable roomFound) {
    this.other = other;
    this.connection = connection;
    this.budgets = budgets;
    this.clock = clock;
    this.receiver = new FrameReceiver(budgets.memory(), other::holder, roomFound);
    this.router = new MessageRouter(budgets.memory(), other::holder, roomFound, gate);
  }

  /** {@code more} runs when these bytes are taken, and the next may come. */
  void received(ByteString bytes, Runnable more) {
    receiver.feed(bytes);
    unpaidBytes += other.isUninvited() ? bytes.length() : 0;
    unread = Optional.of(more);
    read();
  }

  /**
   * The recipients of messages, from now on. Whoever connects again still owes what it owed, or
   * each connection would have a message for nothing, however costly.
   */
  void route(List<Recipient<?>> recipients) {
    router.open(recipients);
    charge(0);
    read();
  }

  void handled(long delivery) {
    gate.handled(delivery);
    read();
  }

  void recipientStopped(ActorRef<?> recipient) {
    gate.stopped(recipient);
    read();
  }

  void pauseOver() {
    gate.pauseOver();
    read();
  }

  void roomFound() {
    read();
  }

  /**
   * We send a message: a question, whose answer may be large, or an answer, which is work that the
   * peer has caused.
   */
  void sending(SharedFrame frame) {
    FrameKind kind = frame.message().frameKind();
    receiver.asked(kind);
    kind.question()
        .ifPresent(
            question -> {
              gate.answered(question);
              charge(frame.bytes().length() * Cost.BYTE_OF_ANSWER.toNanos());
            });
  }

  /** Whether the peer is not silent but waits for this node. */
  boolean isWaitedFor() {
    return !isReading() || receiver.waits();
  }

  /** Ends an interval. Only whole frames count: bytes now and then keep no connection. */
  IdleDetector.Interval heard() {
    if (isWaitedFor()) {
      idle.heard();
    }
    return idle.ended();
  }

  /** Takes nothing more, however much the peer sends. */
  void stop() {
    stopped = true;
  }

  /** Whether recipients have handled everything. */
  boolean isIdle() {
    return gate.isIdle();
  }

  /** The socket is closed; only what recipients hold still counts. */
  void release() {
    receiver.takeRoom().ifPresent(PeerMemory.Lease::release);
    router.dropWaiting();
  }

  /** Recipients are not waited for any longer. */
  void giveUp() {
    release();
    gate.giveUp();
  }

  private boolean isReading() {
    return !stopped && gate.isOpen() && (other.connection().isEmpty() || router.isReady());
  }

  private void read() {
    if (!stopped) {
      other.connection().ifPresent(router::routeWaiting);
    }
    while (isReading()) {
      switch (receiver.next(other.phase())) {
        case FrameRead.NeedsMore more -> {
          if (unpaidBytes >= INSTALMENT_BYTES) {
            charge(0);
          }
          if (!receiver.waits()) {
            unread.ifPresent(Runnable::run);
            unread = Optional.empty();
          }
          return;
        }
        case FrameRead.Broken broken ->
            connection.close(GoodbyeReason.MALFORMED, broken.rejection().sentence());
        case FrameRead.Whole whole -> {
          idle.heard();
          take(whole, receiver.takeRoom());
        }
      }
    }
  }

  private void take(FrameRead.Whole whole, Optional<PeerMemory.Lease> memory) {
    switch (Envelope.decode(whole.kind(), whole.content())) {
      case Decoded.Malformed<WireMessage> malformed -> {
        memory.ifPresent(PeerMemory.Lease::release);
        connection.close(GoodbyeReason.MALFORMED, malformed.rejection().sentence());
      }
      case Decoded.Ok<WireMessage>(HandshakeMessage shake) -> {
        connection.onHandshake(shake);
        memory.ifPresent(PeerMemory.Lease::release);
      }
      case Decoded.Ok<WireMessage>(PeerMessage message) -> {
        charge(price(message, whole.content().length()));
        if (whole.kind().isFor(Destination.CONNECTION)) {
          connection.onControl(message);
        } else {
          router.route(
              other.connection().orElseThrow(),
              new MessageRouter.Arrived(message, whole.content().length(), memory));
        }
      }
    }
  }

  /** An answer costs nothing but its frame, unless anybody can come and have itself asked. */
  private long price(PeerMessage message, int bytes) {
    if (other.isUninvited()) {
      return message.costNanos();
    }
    return receiver.wasAsked()
        ? Cost.FRAME.toNanos()
        : message.costNanos() + bytes * Cost.BYTE.toNanos();
  }

  /** Charges the peer for work; returns how long it is not to be read. */
  Duration spend(long workNanos) {
    CostOwner holder = other.holder();
    return budgets.work().spend(holder.peerClass(), holder.account(), workNanos, clock.nanos());
  }

  private void charge(long workNanos) {
    Duration pause = spend(workNanos + unpaidBytes * Cost.BYTE.toNanos());
    unpaidBytes = 0;
    if (!pause.isZero()) {
      gate.pause();
      connection.pause(pause);
    }
  }
}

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
 * The receiving half of a connection. It decodes frames one at a time, and asks the socket for more
 * bytes only as fast as this node can handle them.
 */
final class PeerReader {
  /** The callbacks through which the reader acts on its connection. */
  interface Connection {
    void onHandshake(HandshakeMessage message);

    /** Handles a control message, such as a ping or a goodbye. */
    void onControl(PeerMessage message);

    /** Schedules a call of {@link #pauseOver} after the given time. */
    void pause(Duration pause);

    void close(GoodbyeReason reason, String text);
  }

  /**
   * The CPU cost of a long frame is charged each time this many bytes have arrived. A single large
   * charge would delay all untrusted peers, because they share one budget.
   */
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

  /**
   * The received bytes whose CPU cost has not been charged to the peer yet. Untrusted inbound peers
   * are charged for all bytes, even if they never complete a frame.
   */
  private long unpaidBytes;

  /**
   * Creates a reader. {@code memoryGranted} is called on any thread and must cause the actor to
   * call {@link #memoryGranted}.
   */
  PeerReader(
      RemotePeer other,
      Connection connection,
      PeerBudgets budgets,
      MonotonicClock clock,
      Runnable memoryGranted) {
    this.other = other;
    this.connection = connection;
    this.budgets = budgets;
    this.clock = clock;
    this.receiver = new FrameReceiver(budgets.memory(), other::holder, memoryGranted);
    this.router = new MessageRouter(budgets.memory(), other::holder, memoryGranted, gate);
  }

  /** Processes received bytes. {@code more} runs when the reader is ready for further bytes. */
  void received(ByteString bytes, Runnable more) {
    receiver.feed(bytes);
    unpaidBytes += other.isUntrustedInbound() ? bytes.length() : 0;
    unread = Optional.of(more);
    read();
  }

  /**
   * Sets the recipients of messages and starts routing. Reading first pauses for any CPU time that
   * the peer still owes from earlier connections, or it could send one expensive message for free
   * on each reconnection.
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

  void memoryGranted() {
    read();
  }

  /**
   * Accounts for an outgoing frame. A request permits a large response, and a response is charged
   * to the peer.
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

  /**
   * Returns whether this node has paused reading, in which case silence is not the peer's fault.
   */
  boolean isWaitedFor() {
    return !isReading() || receiver.waits();
  }

  /**
   * Ends an idle-detection interval. Only complete frames count, so trickling bytes cannot keep a
   * connection open.
   */
  IdleDetector.Interval heard() {
    if (isWaitedFor()) {
      idle.heard();
    }
    return idle.ended();
  }

  /** Stops reading permanently. */
  void stop() {
    stopped = true;
  }

  /** Returns whether the recipients have handled all messages. */
  boolean isIdle() {
    return gate.isIdle();
  }

  /** Releases the memory of undelivered messages after the socket has closed. */
  void release() {
    receiver.takeLease().ifPresent(PeerMemory.Lease::release);
    router.dropWaiting();
  }

  /** Releases all memory, including that of delivered but unhandled messages. */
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
          take(whole, receiver.takeLease());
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

  /**
   * Returns the CPU cost of a message in nanoseconds. A requested response costs only the base
   * price of a frame, except from untrusted inbound peers, which could provoke requests at will.
   */
  private long price(PeerMessage message, int bytes) {
    if (other.isUntrustedInbound()) {
      return message.costNanos();
    }
    return receiver.wasAsked()
        ? Cost.FRAME.toNanos()
        : message.costNanos() + bytes * Cost.BYTE.toNanos();
  }

  /** Charges the peer for CPU time. Returns how long reading from it must pause. */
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

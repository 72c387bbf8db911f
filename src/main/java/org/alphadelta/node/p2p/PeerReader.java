package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import akka.util.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.node.p2p.socket.IdleDetector;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * The receiving half of a connection. It decodes frames one at a time, and asks the socket for more
 * bytes only as fast as this node can handle them.
 */
final class PeerReader {
  /** What the connection draws on. */
  record Budgets(PeerMemory.Holder memory, WorkBudget work) {}

  /** The callbacks through which the reader acts on its connection. */
  interface Connection {
    /** Reports each complete frame, before it is decoded. */
    void onFrame(FrameKind kind, int bytes);

    void onHandshake(HandshakeMessage message);

    /** Handles a control message, such as a ping or a goodbye. */
    void onControl(PeerMessage message);

    /** Offers a message to the {@link PeerInterceptor}, and returns whether it takes it. */
    boolean tryIntercept(PeerConnection.Received received);

    /** Schedules a call of {@link #onPauseOver} after the given time. */
    void schedulePauseEnd(Duration pause);

    void close(GoodbyeReason reason, String text);

    /** Runs {@code work} on another thread, and then its result on the connection's own. */
    void offload(Supplier<Runnable> work);
  }

  /**
   * While a long frame is arriving, its CPU time is charged to the peer's budget in portions of
   * this many bytes. Charging the whole frame at once would pause all untrusted peers for a long
   * time, because they share one budget.
   */
  private static final int INSTALMENT_BYTES = 16 * 1024;

  /**
   * A validator that has exhausted its share keeps a quarter of its CPU budget, ample for its
   * votes.
   */
  private static final int EXHAUSTED_PRICE = 4;

  /** Charges a peer's CPU budget from any thread. It keeps none of the connection's buffers. */
  private record Meter(RemotePeer other, Budgets budgets, MonotonicClock clock) {
    Duration chargeCpuBudget(long workNanos) {
      CostOwner holder = other.costOwner();
      long price =
          budgets.memory().hasExhaustedShare() && !other.isOwnSentryOrPrivatePeer()
              ? EXHAUSTED_PRICE
              : 1;
      return budgets
          .work()
          .chargeCpu(holder.peerClass(), holder.account(), price * workNanos, clock.nanos());
    }
  }

  private final RemotePeer other;
  private final Connection connection;
  private final Meter meter;
  private final FrameReceiver receiver;
  private final MessageRouter router;
  private final ReadGate gate;
  private final IdleDetector idle = new IdleDetector();
  private Optional<Runnable> unread = Optional.empty();
  private boolean stopped;

  /** The memory of the frame that another thread is decoding. Later frames wait for it. */
  private Optional<PeerMemory.Lease> decoding = Optional.empty();

  /**
   * The number of received bytes whose processing time has not been charged to the peer's CPU
   * budget yet. This is counted only for untrusted inbound peers, which pay for every byte even if
   * they never complete a frame.
   */
  private long unpaidBytes;

  /**
   * Creates a reader. When memory that this connection was waiting for becomes available, the
   * callback {@code memoryGranted} runs on any thread. It must cause the connection's actor to call
   * the method {@link #onMemoryGranted}.
   */
  PeerReader(
      RemotePeer other,
      Connection connection,
      Budgets budgets,
      MonotonicClock clock,
      Runnable memoryGranted) {
    this.other = other;
    this.connection = connection;
    this.meter = new Meter(other, budgets, clock);
    PeerMemory.Holder memory = budgets.memory();
    this.gate = new ReadGate(memory);
    this.receiver =
        new FrameReceiver(memory, other::peerClass, other::blockAwaitedCheck, memoryGranted);
    this.router = new MessageRouter(memory, memoryGranted, gate);
  }

  /** Processes received bytes. {@code more} runs when the reader is ready for further bytes. */
  void onBytes(ByteString bytes, Runnable more) {
    receiver.feed(bytes);
    unpaidBytes += other.isUntrustedInbound() ? bytes.length() : 0;
    unread = Optional.of(more);
    readFrames();
  }

  /**
   * Sets the actors that receive this connection's messages, and starts routing to them. If the
   * peer exceeded its CPU budget on an earlier connection, reading first pauses until the budget
   * has recovered. Otherwise a peer could escape its budget by reconnecting.
   */
  void startRouting(List<Recipient<?>> recipients) {
    router.setRecipients(recipients);
    other
        .connection()
        .ifPresent(
            open -> {
              open.standing().setCpuChargeCallback(meter::chargeCpuBudget);
              open.standing().setMemoryLowCheck(meter.budgets().memory()::isMemoryLow);
            });
    chargeAndThrottle(0);
    readFrames();
  }

  /** Routes a message that did not come from the socket. */
  void injectMessage(PeerMessage message) {
    drainHandledDeliveries();
    if (!stopped) {
      router.route(
          other.connection().orElseThrow(),
          new MessageRouter.Arrived(message, message.canonical().length(), Optional.empty()));
    }
  }

  void onDeliveryHandled(long delivery) {
    gate.markHandled(delivery);
    readFrames();
  }

  void onDeliverySetAside(long delivery) {
    gate.setAside(delivery);
    readFrames();
  }

  void onRecipientStopped(ActorRef<?> recipient) {
    gate.onRecipientStopped(recipient);
    readFrames();
  }

  void onPauseOver() {
    gate.resume();
    readFrames();
  }

  void onMemoryGranted() {
    readFrames();
  }

  /**
   * Records that this node is sending a frame. If the frame is a request, the peer may now send a
   * large response. If it is a response, the CPU time for producing it is charged to the peer's
   * budget.
   */
  void onFrameSent(SharedFrame frame) {
    FrameKind kind = frame.message().frameKind();
    receiver.onFrameSent(kind);
    kind.requestKind().ifPresent(gate::releaseResponseMemory);
    if (kind.isAnswer()) {
      chargeAndThrottle(frame.bytes().length() * Cost.BYTE_OF_ANSWER.toNanos());
    }
  }

  /**
   * Returns whether this node has paused reading, in which case silence is not the peer's fault.
   */
  boolean isPaused() {
    return !isReading() || receiver.isWaitingForMemory();
  }

  /**
   * Ends the current interval of idle detection and returns whether the peer was active in it. Only
   * complete frames count as activity, so a peer cannot keep a connection open by trickling bytes.
   */
  IdleDetector.Interval endIdleInterval() {
    if (isPaused()) {
      idle.recordActivity();
    }
    return idle.endInterval();
  }

  /** Stops reading permanently. */
  void stop() {
    stopped = true;
    drainHandledDeliveries();
  }

  /** Returns whether the receiving actors have handled all messages from this connection. */
  boolean areAllMessagesHandled() {
    return gate.areAllMessagesHandled() && decoding.isEmpty();
  }

  boolean isDecoding() {
    return decoding.isPresent();
  }

  /** Releases the memory of undelivered messages after the socket has closed. */
  void releaseUndelivered() {
    receiver.takeLease().ifPresent(PeerMemory.Lease::release);
    int unfinished = receiver.discardPartialFrame();
    if (other.isOtherValidatorOrItsSentry()) {
      chargeCpu(unfinished * Cost.BYTE_OF_ANSWER.toNanos()); // decrypted, but never decoded
    }
    router.dropWaiting();
  }

  /**
   * Releases all memory reserved for this connection's incoming messages, even for messages that an
   * actor is still handling.
   */
  void releaseAllMemory() {
    releaseUndelivered();
    gate.markAllHandled();
    decoding.ifPresent(PeerMemory.Lease::release);
  }

  private boolean isReading() {
    return !stopped
        && decoding.isEmpty()
        && gate.isOpen()
        && (other.connection().isEmpty() || router.isReady());
  }

  private void drainHandledDeliveries() {
    other
        .connection()
        .ifPresent(
            open -> open.standing().handledDeliveries().stopAndDrain().forEach(gate::markHandled));
  }

  private void readFrames() {
    drainHandledDeliveries();
    if (!stopped) {
      other.connection().ifPresent(router::routeWaiting);
    }
    while (isReading()) {
      switch (receiver.readNextFrame(other.phase())) {
        case FrameRead.NeedsMore more -> {
          if (unpaidBytes >= INSTALMENT_BYTES) {
            chargeAndThrottle(0);
          }
          if (!receiver.isWaitingForMemory()) {
            unread.ifPresent(Runnable::run);
            unread = Optional.empty();
            if (other.peerClass() == PeerClass.MEMBER && gate.canDeferAcknowledgements()) {
              other.connection().orElseThrow().standing().handledDeliveries().startCollecting();
            }
          }
          return;
        }
        case FrameRead.Broken broken ->
            connection.close(GoodbyeReason.MALFORMED, broken.rejection().sentence());
        case FrameRead.Whole whole -> {
          idle.recordActivity();
          connection.onFrame(whole.kind(), Frames.LENGTH_BYTES + whole.content().length());
          decodeAndDispatch(whole, receiver.takeLease());
        }
      }
    }
  }

  private void decodeAndDispatch(FrameRead.Whole whole, Optional<PeerMemory.Lease> memory) {
    FrameKind kind = whole.kind();
    int bytes = whole.content().length();
    if (!kind.isCostlyToDecode(bytes)) {
      dispatchDecoded(Envelope.decode(kind, whole.content()), bytes, memory);
      return;
    }
    decoding = memory;
    connection.offload(
        () -> {
          Decoded<WireMessage> decoded = Envelope.decode(kind, whole.content());
          return () -> {
            decoding = Optional.empty();
            dispatchDecoded(decoded, bytes, memory);
            readFrames();
          };
        });
  }

  private void dispatchDecoded(
      Decoded<WireMessage> decoded, int bytes, Optional<PeerMemory.Lease> memory) {
    if (stopped) { // the connection has closed while its frame was decoded
      memory.ifPresent(PeerMemory.Lease::release);
      chargeWastedDecoding(bytes);
      return;
    }
    switch (decoded) {
      case Decoded.Malformed<WireMessage> malformed -> {
        chargeWastedDecoding(bytes);
        memory.ifPresent(PeerMemory.Lease::release);
        connection.close(GoodbyeReason.MALFORMED, malformed.rejection().sentence());
      }
      case Decoded.Ok<WireMessage>(HandshakeMessage shake) -> {
        connection.onHandshake(shake);
        memory.ifPresent(PeerMemory.Lease::release);
      }
      case Decoded.Ok<WireMessage>(PeerMessage message) -> {
        chargeAndThrottle(costNanos(message, bytes));
        if (message.frameKind().isFor(Destination.CONNECTION)) {
          connection.onControl(message);
        } else {
          routeUnlessIntercepted(new MessageRouter.Arrived(message, bytes, memory));
        }
      }
    }
  }

  /** Charges for a frame that was decoded in vain. An untrusted inbound peer has paid already. */
  private void chargeWastedDecoding(int bytes) {
    if (other.connection().isPresent() && !other.isUntrustedInbound()) {
      chargeCpu(Cost.decodingNanos(bytes));
    }
  }

  /** A message that the interceptor takes counts as delivered to the connection's own actor. */
  private void routeUnlessIntercepted(MessageRouter.Arrived arrived) {
    PeerConnection from = other.connection().orElseThrow();
    PeerMessage message = arrived.message();
    if (connection.tryIntercept(
        new PeerConnection.Received(from, message, gate.nextDeliveryNumber(), arrived.bytes()))) {
      gate.recordDelivery(from.peer(), message, arrived.bytes(), arrived.lease());
    } else {
      router.route(from, arrived);
    }
  }

  /**
   * Returns the CPU time, in nanoseconds, to charge to the peer's budget for a message.
   *
   * <p>A peer that can connect at will can make this node send it any number of requests, so it
   * pays for its responses too. Catching up must not wait for a budget, however. A validator's
   * blocks and chunks, and all responses of a peer that this node has chosen, are therefore charged
   * by their recipient, if they prove {@link PeerConnection.Received#chargeAsUseless useless} or
   * {@link PeerConnection.Received#chargeAsInvalid false}.
   */
  private long costNanos(PeerMessage message, int bytes) {
    if (message instanceof TunnelMessage.TunnelData) {
      return 0; // the peer may only be its relay, so the tunnel is throttled and not this link
    }
    if (other.isUntrustedInbound()) {
      return message.costNanos();
    }
    return receiver.wasLastFrameRequested()
            && (message.frameKind().isBulkSyncResponse() || !other.isOtherValidatorOrItsSentry())
        ? Cost.FRAME.toNanos()
        : message.costNanos() + Cost.decodingNanos(bytes);
  }

  /**
   * Charges CPU time to the peer's budget. Returns how long this node must pause reading from the
   * peer, which is zero while the peer is within its budget.
   */
  Duration chargeCpu(long workNanos) {
    return meter.chargeCpuBudget(workNanos);
  }

  private void chargeAndThrottle(long workNanos) {
    Duration pause = chargeCpu(workNanos + Cost.decodingNanos(unpaidBytes));
    unpaidBytes = 0;
    if (!pause.isZero()) {
      gate.pause();
      connection.schedulePauseEnd(pause);
    }
  }
}

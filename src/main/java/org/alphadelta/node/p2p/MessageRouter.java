package org.alphadelta.node.p2p;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Routes a connection's incoming messages to actors, according to their {@link
 * org.alphadelta.protocol.wire.FrameKind}. It drops messages that no actor receives, and consensus
 * messages from peers outside the committee, unless their key has left it in an upgrade.
 *
 * <p>A request whose response may be large is held back until memory is available and the receiving
 * actor's previous response to this peer has been written. A peer therefore cannot tie up memory by
 * sending requests without reading the responses.
 */
final class MessageRouter {
  /**
   * The maximum number of a peer's requests that may wait for memory or for an earlier response to
   * be written. At this limit, the node stops reading from the peer.
   */
  static final int MAX_WAITING = 16;

  /** A message, its size on the wire, and the memory that is reserved for it. */
  record Arrived(PeerMessage message, int bytes, Optional<PeerMemory.Lease> lease) {}

  private final PeerMemory.Holder memory;
  private final Runnable memoryGranted;
  private final ReadGate gate;
  private final Deque<Arrived> waiting = new ArrayDeque<>();
  private Optional<List<Recipient<?>>> recipients = Optional.empty();

  /**
   * The memory reserved for building the response to the peer's oldest request that has not been
   * delivered to an actor yet.
   */
  private Optional<PeerMemory.Lease> reserved = Optional.empty();

  /**
   * Creates a router. A peer's request may have to wait until there is memory for its response.
   * When that memory is granted, {@code memoryGranted} is called on any thread, and must cause the
   * connection's actor to call {@link #routeWaiting}.
   */
  MessageRouter(PeerMemory.Holder memory, Runnable memoryGranted, ReadGate gate) {
    this.memory = memory;

    this.memoryGranted = memoryGranted;
    this.gate = gate;
  }

  void setRecipients(List<Recipient<?>> to) {
    recipients = Optional.of(List.copyOf(to));
  }

  /**
   * Returns whether another message can be routed. The caller must stop reading while this is
   * false.
   */
  boolean isReady() {
    return recipients.isPresent() && waiting.size() < MAX_WAITING;
  }

  void route(PeerConnection from, Arrived arrived) {
    if (arrived.message().frameKind().maxResponseBytes() <= Limits.UNASKED_BYTES) {
      deliver(from, arrived);
      return;
    }
    waiting.add(arrived);
    routeWaiting(from);
  }

  void routeWaiting(PeerConnection from) {
    while (!waiting.isEmpty() && tryReserveResponseMemory(from, waiting.getFirst().message())) {
      Arrived next = waiting.remove();
      Arrived ready = new Arrived(next.message(), next.bytes(), reserved);
      reserved = Optional.empty();
      deliver(from, ready);
    }
  }

  private boolean tryReserveResponseMemory(PeerConnection from, PeerMessage question) {
    if (reserved.isEmpty()
        && recipientsOf(from, question).stream()
            .noneMatch(r -> gate.hasPendingResponse(r.actor()))) {
      int answer = question.frameKind().maxResponseBytes();
      reserved = Optional.of(memory.requestAnswerLease(answer, memoryGranted));
    }
    return reserved.filter(PeerMemory.Lease::isHeld).isPresent();
  }

  /**
   * Drops the requests that have not been delivered to an actor yet. Called when the connection has
   * closed.
   */
  void dropWaiting() {
    waiting.clear();
    reserved.ifPresent(PeerMemory.Lease::release);
    reserved = Optional.empty();
  }

  private List<Recipient<?>> recipientsOf(PeerConnection from, PeerMessage message) {
    if (message.frameKind().isFor(Destination.CONSENSUS)
        && from.peerClass() != PeerClass.MEMBER
        && from.standing().departedKey().isEmpty()) {
      return List.of();
    }
    List<Recipient<?>> to = new ArrayList<>(1);
    for (Recipient<?> recipient : recipients.orElse(List.of())) {
      if (recipient.accepts(message)) {
        to.add(recipient);
      }
    }
    return to;
  }

  private void deliver(PeerConnection from, Arrived arrived) {
    List<Recipient<?>> to = recipientsOf(from, arrived.message());
    if (to.isEmpty()) {
      arrived.lease().ifPresent(PeerMemory.Lease::release);
    }
    // Register all deliveries first, so that the shared memory is not released too early.
    long[] numbers = new long[to.size()];
    for (int i = 0; i < to.size(); i++) {
      numbers[i] =
          gate.recordDelivery(
              to.get(i).actor(), arrived.message(), arrived.bytes(), arrived.lease());
    }
    for (int i = 0; i < to.size(); i++) {
      to.get(i)
          .send(new PeerConnection.Received(from, arrived.message(), numbers[i], arrived.bytes()));
    }
  }
}

package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * Applies backpressure to a connection. Reading pauses while the peer is over its CPU budget or has
 * too many messages that actors have not handled yet. The memory of a message is released once
 * every actor that received it has handled it or has stopped.
 */
final class ReadGate {
  /**
   * The maximum total size of a peer's messages that actors have not handled yet. Above this size,
   * the node pauses reading from the peer.
   */
  static final int WINDOW_BYTES = 64 * 1024;

  /**
   * The maximum number of a peer's messages that actors have not handled yet. Above this number,
   * the node pauses reading from the peer. A limit in bytes is not enough, because even a tiny
   * message has a fixed overhead.
   */
  static final int WINDOW_MESSAGES = 256;

  /** The window while memory is short. It has room for a few votes and requests. */
  static final int TIGHT_WINDOW_BYTES = 2 * 1024;

  /**
   * The most memory that stays charged for {@link HandledDeliveries} until the peer's next bytes.
   */
  private static final int LIGHT_WEIGHT_BYTES = 8 * 1024;

  /** {@code weight} is the memory, in bytes, that the message takes outside a lease. */
  private record Delivery(
      ActorRef<?> recipient,
      FrameKind kind,
      int bytes,
      long weight,
      Optional<PeerMemory.Lease> lease) {}

  private final PeerMemory.Holder memory;

  private final Map<Long, Delivery> unhandled = new LinkedHashMap<>();

  /** The unhandled deliveries that take memory, but no room in the window. */
  private final Set<Long> aside = new HashSet<>();

  private boolean paused;
  private long bytes;
  private long last;
  private long weight;

  ReadGate(PeerMemory.Holder memory) {
    this.memory = memory;
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
  }

  /** Returns the number that the next call of {@link #recordDelivery} will return. */
  long nextDeliveryNumber() {
    return last + 1;
  }

  /**
   * Records that a peer's message was delivered to an actor. Returns the number to pass to {@link
   * #markHandled} when the actor has finished with the message.
   */
  long recordDelivery(
      ActorRef<?> recipient, WireMessage message, int size, Optional<PeerMemory.Lease> lease) {
    last++;
    long unleased =
        FrameWriter.FRAME_OVERHEAD_BYTES
            + (size > Limits.UNASKED_BYTES ? 0 : message.memoryBytes(size));
    Delivery delivery = new Delivery(recipient, message.frameKind(), size, unleased, lease);
    unhandled.put(last, delivery);
    weight += delivery.weight();
    memory.setUnhandledMessageBytes(weight);
    bytes += size;
    return last;
  }

  /**
   * Records that an actor has finished with a delivered message. Repeated calls for the same
   * delivery have no effect.
   */
  void markHandled(long delivery) {
    Delivery done = unhandled.remove(delivery);
    if (done != null) {
      bytes -= aside.remove(delivery) ? 0 : done.bytes();
      weight -= done.weight();
      memory.setUnhandledMessageBytes(weight);
      done.lease()
          .filter(
              lease -> unhandled.values().stream().noneMatch(d -> d.lease().equals(done.lease())))
          .ifPresent(PeerMemory.Lease::release);
    }
  }

  /** Takes an unhandled delivery out of the window. Repeated calls have no effect. */
  void setAside(long delivery) {
    Delivery waiting = unhandled.get(delivery);
    if (waiting != null && aside.add(delivery)) {
      bytes -= waiting.bytes();
    }
  }

  /**
   * Records that this node has built the response to one of the peer's requests, and releases the
   * memory that was reserved for building it. {@code question} is the frame kind of that request.
   */
  void releaseResponseMemory(FrameKind question) {
    unhandled.values().stream()
        .filter(delivery -> delivery.kind() == question)
        .flatMap(delivery -> delivery.lease().stream())
        .filter(PeerMemory.Lease::isHeld)
        .findFirst()
        .ifPresent(PeerMemory.Lease::release);
  }

  /**
   * Returns whether this actor has received a request from the peer and its response has not been
   * written to the socket yet.
   */
  boolean hasPendingResponse(ActorRef<?> recipient) {
    return unhandled.values().stream()
        .anyMatch(d -> d.recipient().equals(recipient) && d.kind().maxResponseBytes() > 0);
  }

  /** Records that an actor has stopped. All messages that were delivered to it count as handled. */
  void onRecipientStopped(ActorRef<?> recipient) {
    List.copyOf(unhandled.entrySet()).stream()
        .filter(entry -> entry.getValue().recipient().equals(recipient))
        .forEach(entry -> markHandled(entry.getKey()));
  }

  boolean isOpen() {
    return !paused
        && bytes <= WINDOW_BYTES
        && unhandled.size() - aside.size() <= WINDOW_MESSAGES
        && !memory.isClosed()
        && (bytes <= TIGHT_WINDOW_BYTES || !memory.isMemoryLow());
  }

  /**
   * Returns whether the unhandled messages fit any window, and no request or lease waits for them.
   */
  boolean canDeferAcknowledgements() {
    if (bytes > TIGHT_WINDOW_BYTES || weight > LIGHT_WEIGHT_BYTES) {
      return false;
    }
    for (Delivery one : unhandled.values()) {
      if (one.lease().isPresent() || one.kind().maxResponseBytes() > 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the receiving actors have handled all delivered messages. */
  boolean areAllMessagesHandled() {
    return unhandled.isEmpty();
  }

  /**
   * Treats all delivered messages as handled, and releases their memory. Called when the
   * connection's actor stops, because it can then no longer learn that other actors have finished
   * with them.
   */
  void markAllHandled() {
    List.copyOf(unhandled.keySet()).forEach(this::markHandled);
  }
}

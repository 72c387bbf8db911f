package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.wire.FrameKind;

/**
 * Applies backpressure to a connection. Reading pauses while the peer is over its CPU budget or has
 * too many unhandled messages. A message's memory is released when its last recipient has handled
 * it or has stopped.
 */
final class ReadGate {
  /** The maximum size of unhandled messages before reading pauses. */
  static final int WINDOW_BYTES = 64 * 1024;

  /**
   * The maximum number of unhandled messages. Small messages cost more than their size suggests.
   */
  static final int WINDOW_MESSAGES = 256;

  private record Delivery(
      ActorRef<?> recipient, FrameKind kind, int bytes, Optional<PeerMemory.Lease> lease) {}

  private final Map<Long, Delivery> unhandled = new LinkedHashMap<>();
  private boolean paused;
  private long bytes;
  private long last;

  void pause() {
    paused = true;
  }

  void pauseOver() {
    paused = false;
  }

  /** Records a delivery to a recipient. Returns the delivery number for {@link #handled}. */
  long delivered(
      ActorRef<?> recipient, FrameKind kind, int size, Optional<PeerMemory.Lease> lease) {
    last++;
    unhandled.put(last, new Delivery(recipient, kind, size, lease));
    bytes += size;
    return last;
  }

  /** Records that a delivery has been handled. Repeated calls have no effect. */
  void handled(long delivery) {
    Delivery done = unhandled.remove(delivery);
    if (done != null) {
      bytes -= done.bytes();
      done.lease()
          .filter(
              lease -> unhandled.values().stream().noneMatch(d -> d.lease().equals(done.lease())))
          .ifPresent(PeerMemory.Lease::release);
    }
  }

  /**
   * Releases the memory reserved for a response to this kind of request, because the response is
   * now built.
   */
  void answered(FrameKind question) {
    unhandled.values().stream()
        .filter(delivery -> delivery.kind() == question)
        .flatMap(delivery -> delivery.lease().stream())
        .filter(PeerMemory.Lease::isHeld)
        .findFirst()
        .ifPresent(PeerMemory.Lease::release);
  }

  /** Returns whether this recipient has a request whose response has not been written yet. */
  boolean awaitsAnswer(ActorRef<?> recipient) {
    return unhandled.values().stream()
        .anyMatch(d -> d.recipient().equals(recipient) && d.kind().answerBytes() > 0);
  }

  /** Treats all deliveries to a stopped recipient as handled. */
  void stopped(ActorRef<?> recipient) {
    List.copyOf(unhandled.entrySet()).stream()
        .filter(entry -> entry.getValue().recipient().equals(recipient))
        .forEach(entry -> handled(entry.getKey()));
  }

  boolean isOpen() {
    return !paused && bytes <= WINDOW_BYTES && unhandled.size() <= WINDOW_MESSAGES;
  }

  /** Returns whether all deliveries have been handled. */
  boolean isIdle() {
    return unhandled.isEmpty();
  }

  /** Treats all outstanding deliveries as handled. */
  void giveUp() {
    List.copyOf(unhandled.keySet()).forEach(this::handled);
  }
}

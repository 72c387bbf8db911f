package org.alphadelta.actor.peer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.wire.Destination;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;

/**
 * Routes received messages of one connection to recipients, by the table of {@link
 * org.alphadelta.wire.FrameKind}. A question whose answer may be large waits until its recipient
 * owes this peer nothing, and then until there is memory for the answer. So nobody keeps memory by
 * not taking the answers before. A message without a recipient is dropped; agreement hears members
 * only.
 */
final class MessageRouter {
  /** Questions that may wait for memory while the connection is read on. */
  static final int MAX_WAITING = 16;

  /** A message, the bytes it took on the wire, and the memory that is reserved for it. */
  record Arrived(PeerMessage message, int bytes, Optional<PeerMemory.Lease> lease) {}

  private final PeerMemory memory;
  private final Supplier<CostOwner> holder;
  private final Runnable roomFound;
  private final ReadGate gate;
  private final Deque<Arrived> waiting = new ArrayDeque<>();
  private Optional<List<Recipient<?>>> recipients = Optional.empty();

  /** For the answer to the first that waits. */
  private Optional<PeerMemory.Lease> room = Optional.empty();

  /** {@code roomFound} runs on any thread when {@link #routeWaiting} has something to do. */
  MessageRouter(PeerMemory memory, Supplier<CostOwner> holder, Runnable roomFound, ReadGate gate) {
    this.memory = memory;
    this.holder = holder;
    this.roomFound = roomFound;
    this.gate = gate;
  }

  void open(List<Recipient<?>> to) {
    recipients = Optional.of(List.copyOf(to));
  }

  /** Whether the next message can be routed; before it is, nothing more is to be received. */
  boolean isReady() {
    return recipients.isPresent() && waiting.size() < MAX_WAITING;
  }

  void route(PeerConnection from, Arrived arrived) {
    if (arrived.message().frameKind().answerBytes() <= Limits.UNASKED_BYTES) {
      deliver(from, arrived);
      return;
    }
    waiting.add(arrived);
    routeWaiting(from);
  }

  void routeWaiting(PeerConnection from) {
    while (!waiting.isEmpty() && hasRoom(waiting.getFirst().message())) {
      Arrived next = waiting.remove();
      Arrived ready = new Arrived(next.message(), next.bytes(), room);
      room = Optional.empty();
      deliver(from, ready);
    }
  }

  private boolean hasRoom(PeerMessage question) {
    if (room.isEmpty() && to(question).stream().noneMatch(r -> gate.awaitsAnswer(r.actor()))) {
      int answer = question.frameKind().answerBytes();
      room = Optional.of(memory.forAnswer(holder.get(), answer, roomFound));
    }
    return room.filter(PeerMemory.Lease::isHeld).isPresent();
  }

  /** The connection has ended, and nobody would read the answers. */
  void dropWaiting() {
    waiting.clear();
    room.ifPresent(PeerMemory.Lease::release);
    room = Optional.empty();
  }

  private List<Recipient<?>> to(PeerMessage message) {
    if (message.frameKind().isFor(Destination.CONSENSUS)
        && holder.get().peerClass() != PeerClass.MEMBER) {
      return List.of();
    }
    return recipients.orElse(List.of()).stream().filter(r -> r.takes(message)).toList();
  }

  private void deliver(PeerConnection from, Arrived arrived) {
    List<Recipient<?>> to = to(arrived.message());
    if (to.isEmpty()) {
      arrived.lease().ifPresent(PeerMemory.Lease::release);
    }
    // All are counted before one of them can have handled its message.
    List<Long> numbers =
        to.stream()
            .map(
                recipient ->
                    gate.delivered(
                        recipient.actor(),
                        arrived.message().frameKind(),
                        arrived.bytes(),
                        arrived.lease()))
            .toList();
    for (int i = 0; i < to.size(); i++) {
      to.get(i).tell(new PeerConnection.Received(from, arrived.message(), numbers.get(i)));
    }
  }
}

package org.alphadelta.trust;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.wire.PeerMessage;

/** Connects a node to a {@link Remote} again and again, and carries their messages in order. */
final class Session {
  private record InFlight(PeerMessage message, long dueTick) {}

  private final NodeRun node;
  private final Remote remote;
  private final Optional<GenesisPairId> pair;
  private final Deque<InFlight> inFlight = new ArrayDeque<>();
  private Optional<PeerEnd> link = Optional.empty();
  private long ticks;
  private long connectTick;

  Session(NodeRun node, Remote remote, Optional<GenesisPairId> pair) {
    this.node = node;
    this.remote = remote;
    this.pair = pair;
    this.connectTick = remote.ticksToConnect();
  }

  void tick() {
    if (link.isEmpty() && ticks >= connectTick) {
      link = Optional.of(new PeerEnd(node, remote.connect(), pair));
    }
    link.ifPresent(this::exchange);
    ticks++;
  }

  private void exchange(PeerEnd open) {
    remote.volunteer().forEach(this::post);
    answer(open);
    while (open.dropped().isEmpty()
        && !inFlight.isEmpty()
        && inFlight.element().dueTick() <= ticks) {
      PeerMessage message = inFlight.remove().message();
      open.send(message);
      remote.delivered(message);
      answer(open);
    }
    open.dropped().ifPresent(remote::dropped);
    if (open.dropped().isPresent() || remote.hangsUp()) {
      close();
    }
  }

  private void answer(PeerEnd open) {
    open.receive().forEach(message -> remote.answer(message, pair).forEach(this::post));
  }

  private void post(PeerMessage message) {
    inFlight.add(new InFlight(message, ticks + remote.ticksToAnswer()));
  }

  void close() {
    link.ifPresent(PeerEnd::close);
    link = Optional.empty();
    inFlight.clear();
    connectTick = ticks + remote.ticksToConnect();
  }
}

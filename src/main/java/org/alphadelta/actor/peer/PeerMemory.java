package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.wire.PeerClass;

/**
 * The bytes that peers make this process hold beyond the fixed allowance of each connection: large
 * frames, from before their first byte until their recipients have handled them, and large answers,
 * from the question until the socket took them. Members have a part that strangers cannot use. Who
 * finds no room waits; holders are served in turn. Any thread may call it.
 */
final class PeerMemory {
  /** Peers that share a number of bytes. */
  enum Part {
    TRUSTED,
    STRANGERS;

    private static Part of(PeerClass peerClass) {
      return switch (peerClass) {
        case STRANGER -> STRANGERS;
        case PINNED, MEMBER -> TRUSTED;
      };
    }
  }

  /** How long a slow peer keeps its memory while others wait. */
  static final long GRACE_MILLIS = 2_000;

  /** Bytes that one holder uses or waits for. Released once; later calls do nothing. */
  final class Lease {
    private final Part part;
    private final CostOwner holder;
    private final long bytes;
    private final Runnable then;
    private boolean held;
    private boolean released;
    private boolean awaitsPeer;
    private long sinceMillis;

    private Lease(CostOwner holder, long bytes, Runnable then) {
      this.part = Part.of(holder.peerClass());
      this.holder = holder;
      this.bytes = bytes;
      this.then = then;
    }

    boolean isHeld() {
      synchronized (PeerMemory.this) {
        return held && !released;
      }
    }

    /** The peer has done its part; how long the memory is needed now depends on this node. */
    void arrived() {
      synchronized (PeerMemory.this) {
        awaitsPeer = false;
      }
    }

    void release() {
      PeerMemory.this.release(this);
    }

    private boolean isOverdue(long nowMillis) {
      return awaitsPeer && nowMillis - sinceMillis > GRACE_MILLIS;
    }
  }

  private final long limit;
  private final MonotonicClock clock;
  private final Map<Part, Long> used = new EnumMap<>(Part.class);
  private final Map<Part, GroupedQueue<Lease>> waiting = new EnumMap<>(Part.class);
  private final Set<Lease> leases = new LinkedHashSet<>();

  /** {@code limit}: bytes of each part. */
  PeerMemory(long limit, MonotonicClock clock) {
    this.limit = limit;
    this.clock = clock;
    for (Part part : Part.values()) {
      used.put(part, 0L);
      waiting.put(part, new GroupedQueue<>());
    }
  }

  /** Asks for memory that is needed until the peer has sent so much. */
  Lease forFrame(CostOwner holder, long bytes, Runnable then) {
    return ask(new Lease(holder, bytes, then), true);
  }

  /** Asks for memory for what this node will make. */
  Lease forAnswer(CostOwner holder, long bytes, Runnable then) {
    return ask(new Lease(holder, bytes, then), false);
  }

  /**
   * Counts bytes that exist already, because their room was reserved with the question that they
   * answer. They are needed until the peer has read them.
   */
  synchronized Lease ofAnswer(CostOwner holder, long bytes) {
    Lease lease = new Lease(holder, bytes, () -> {});
    lease.awaitsPeer = true;
    hold(lease);
    return lease;
  }

  /** Either held at once, or later, when {@code then} runs. */
  private synchronized Lease ask(Lease lease, boolean awaitsPeer) {
    if (lease.bytes > limit) {
      throw new IllegalStateException(
          "found a frame that takes " + lease.bytes + " bytes, expected at most " + limit);
    }
    lease.awaitsPeer = awaitsPeer;
    GroupedQueue<Lease> queue = waiting(lease.part);
    if (queue.isEmpty() && fits(lease)) {
      hold(lease);
    } else {
      queue.add(lease.holder.account(), lease);
    }
    return lease;
  }

  private GroupedQueue<Lease> waiting(Part part) {
    return Objects.requireNonNull(waiting.get(part));
  }

  private boolean fits(Lease lease) {
    return used(lease.part) + lease.bytes <= limit;
  }

  private void hold(Lease lease) {
    lease.held = true;
    lease.sinceMillis = clock.millis();
    used.merge(lease.part, lease.bytes, Long::sum);
    leases.add(lease);
  }

  private void release(Lease lease) {
    List<Lease> served;
    synchronized (this) {
      if (lease.released) {
        return;
      }
      lease.released = true;
      if (lease.held) {
        leases.remove(lease);
        used.merge(lease.part, -lease.bytes, Long::sum);
      }
      served = serve(lease.part);
    }
    served.forEach(next -> next.then.run());
  }

  /** One request of each holder in turn, as long as the next one fits. */
  private List<Lease> serve(Part part) {
    List<Lease> served = new ArrayList<>();
    GroupedQueue<Lease> queue = waiting(part);
    while (!queue.isEmpty() && (queue.first().released || fits(queue.first()))) {
      Lease next = queue.remove();
      if (!next.released) {
        hold(next);
        served.add(next);
      }
    }
    return served;
  }

  /**
   * The connection that others wait for: of those whose peer is slow, the one with the most bytes.
   */
  synchronized Optional<ActorRef<Peer.Command>> slowest() {
    long now = clock.millis();
    return leases.stream()
        .filter(lease -> !waiting(lease.part).isEmpty() && lease.isOverdue(now))
        .max(Comparator.comparingLong(lease -> lease.bytes))
        .map(lease -> lease.holder.peer());
  }

  synchronized long used(Part part) {
    return Objects.requireNonNull(used.get(part));
  }
}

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
import org.alphadelta.actor.peer.budget.GroupedQueue;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.wire.PeerClass;

/**
 * Limits the total memory that large messages from and to peers occupy. Small messages fit in each
 * connection's fixed allowance and are not counted here. Thread-safe.
 *
 * <p>An incoming frame is counted from its first byte until an actor has handled it. An outgoing
 * response is counted from the arrival of the request until the response is written to the socket.
 *
 * <p>Untrusted peers share one memory pool, and all other peers share a second pool. When a pool is
 * exhausted, reservations wait and are granted round-robin.
 */
public final class PeerMemory {
  /**
   * The two memory pools for large messages: one for committee members and configured peers, and
   * one for untrusted peers.
   */
  enum Part {
    TRUSTED,
    UNTRUSTED;

    private static Part of(PeerClass peerClass) {
      return switch (peerClass) {
        case UNTRUSTED -> UNTRUSTED;
        case PINNED, MEMBER -> TRUSTED;
      };
    }
  }

  /** How long a slow peer may hold memory while other peers are waiting for it. */
  static final long GRACE_MILLIS = 2_000;

  /**
   * A granted or pending reservation of memory for one large frame or response. Releasing it more
   * than once has no effect.
   */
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

    /**
     * Records that the frame for which this memory is reserved has fully arrived. From now on, the
     * peer is not disconnected for holding the memory too long.
     */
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

  /** Creates the pools. {@code limit} is the size of each pool in bytes. */
  public PeerMemory(long limit, MonotonicClock clock) {
    this.limit = limit;
    this.clock = clock;
    for (Part part : Part.values()) {
      used.put(part, 0L);
      waiting.put(part, new GroupedQueue<>());
    }
  }

  /** Requests memory for an incoming frame. */
  Lease forFrame(CostOwner holder, long bytes, Runnable then) {
    return ask(new Lease(holder, bytes, then), true);
  }

  /** Requests memory for a response that this node is about to build. */
  Lease forAnswer(CostOwner holder, long bytes, Runnable then) {
    return ask(new Lease(holder, bytes, then), false);
  }

  /**
   * Reserves memory for a finished response until it has been written to the socket. This call
   * never waits, because it takes the place of the reservation that was made for building the
   * response.
   */
  synchronized Lease ofAnswer(CostOwner holder, long bytes) {
    Lease lease = new Lease(holder, bytes, () -> {});
    lease.awaitsPeer = true;
    hold(lease);
    return lease;
  }

  /** Grants a memory reservation now, or queues it and runs its callback when it is granted. */
  private synchronized Lease ask(Lease lease, boolean awaitsPeer) {
    if (lease.bytes > limit) {
      throw new IllegalStateException(
          "A frame needs " + lease.bytes + " bytes, but the whole memory pool has only " + limit);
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

  /**
   * Grants queued memory reservations round-robin, as long as the pool has enough free memory for
   * the next one.
   */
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
   * Returns a connection to close, if slow peers hold memory that other peers are waiting for.
   * Among the slow peers, it picks the peer with the largest reservation.
   */
  public synchronized Optional<ActorRef<Peer.Command>> slowest() {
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

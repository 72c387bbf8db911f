package org.alphadelta.p2p.tunnel;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.p2p.budget.PeerMemory;
import org.alphadelta.wire.TunnelMessage;
import org.alphadelta.wire.TunnelMessage.Cause;
import org.alphadelta.wire.TunnelMessage.TunnelClose;
import org.alphadelta.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.wire.TunnelMessage.TunnelData;
import org.alphadelta.wire.TunnelMessage.TunnelOpen;

/**
 * The tunnels on one connection. They send round-robin, and only as fast as the socket takes their
 * data. A busy tunnel therefore cannot starve another, or overflow the connection's send queue.
 */
final class TunnelMultiplexer {

  /** The weight of tunnel data that may wait in the connection's send queue. */
  static final int MAX_UNWRITTEN_BYTES = 32 * 1024;

  private final Tunnels tunnels;
  private final Neighbor neighbor;
  private final Map<Long, Leg> legs = new HashMap<>();
  private final Set<Leg> ready = new LinkedHashSet<>();
  private long lastId;
  private int unwritten;

  TunnelMultiplexer(Tunnels tunnels, Neighbor neighbor) {
    this.tunnels = tunnels;
    this.neighbor = neighbor;
    this.lastId = neighbor.inbound() ? 0 : -1;
  }

  /** Asks the neighbor for a tunnel, on behalf of the account {@code opener}. */
  Leg open(PublicKey opener, PublicKey target, boolean anyRoute) {
    lastId += 2;
    tell(new TunnelOpen(lastId, target, anyRoute));
    return add(lastId, opener);
  }

  /** Returns whether the neighbor may open a tunnel with this id. */
  boolean isFree(long id) {
    return (id - lastId) % 2 != 0 && !legs.containsKey(id);
  }

  Leg add(long id, PublicKey opener) {
    Leg leg = new Leg(id, opener);
    legs.put(id, leg);
    return leg;
  }

  Optional<Leg> leg(long id) {
    return Optional.ofNullable(legs.get(id));
  }

  List<Leg> legs() {
    return List.copyOf(legs.values());
  }

  int legCount() {
    return legs.size();
  }

  Neighbor neighbor() {
    return neighbor;
  }

  private void tell(TunnelMessage message) {
    neighbor.send(message, () -> {});
  }

  private void sendReady() {
    while (unwritten < MAX_UNWRITTEN_BYTES && !ready.isEmpty()) {
      Leg next = ready.iterator().next();
      ready.remove(next);
      if (next.sendOne()) {
        ready.add(next);
      }
    }
  }

  private void written(int weight) {
    synchronized (tunnels) {
      unwritten -= weight;
      sendReady();
    }
  }

  /** The half of a tunnel that faces the neighbor. */
  final class Leg extends TunnelHalf {
    private final long id;
    final PeerMemory.Holder memory;

    /** The CPU time that this tunnel has taken beyond its part, while its neighbor was in debt. */
    final TokenBucket excess = tunnels.newBucket(0);

    private int inFlight;
    private int uncredited;

    private Leg(long id, PublicKey opener) {
      this.id = id;
      this.memory = tunnels.memoryOf(this, opener);
    }

    void received(Bytes content) {
      int weight = TunnelData.weight(content);
      if (queuedWeight() + uncredited + weight > TunnelMessage.WINDOW_BYTES) {
        end(Cause.VIOLATION);
      } else {
        memory.addBuffered(weight);
        if (!memory.isClosed()) {
          enqueue(content);
        }
      }
    }

    void credited(int bytes) {
      if (bytes > inFlight) {
        end(Cause.VIOLATION);
      } else {
        inFlight -= bytes;
        dataWaits();
      }
    }

    /** Ends the tunnel without a message to the neighbor, which knows. */
    void closed(Cause cause) {
      legs.remove(id);
      end(cause);
    }

    private boolean sendOne() {
      Optional<Integer> weight =
          peek()
              .map(TunnelData::weight)
              .filter(next -> inFlight + next <= TunnelMessage.WINDOW_BYTES);
      weight.ifPresent(
          bytes -> {
            inFlight += bytes;
            unwritten += bytes;
            neighbor.send(new TunnelData(id, take()), () -> written(bytes));
          });
      return weight.isPresent();
    }

    @Override
    void dataWaits() {
      ready.add(this);
      sendReady();
    }

    @Override
    void dataTaken(int weight) {
      memory.addBuffered(-weight);
      uncredited += weight;
      giveCredit();
    }

    void giveCredit() {
      if (uncredited >= TunnelMessage.WINDOW_BYTES / 4 && !tunnels.isThrottled(neighbor, this)) {
        tell(new TunnelCredit(id, uncredited));
        uncredited = 0;
      }
    }

    @Override
    void ended(Cause cause) {
      memory.close();
      ready.remove(this);
      if (legs.remove(id, this)) {
        tell(new TunnelClose(id, cause));
      }
    }
  }
}

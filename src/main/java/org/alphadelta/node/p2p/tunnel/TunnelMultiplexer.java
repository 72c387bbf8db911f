package org.alphadelta.node.p2p.tunnel;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;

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
  Leg openTunnel(PublicKey opener, PublicKey target, boolean anyRoute) {
    lastId += 2;
    sendToNeighbor(new TunnelOpen(lastId, target, anyRoute));
    return addLeg(lastId, opener);
  }

  /** Returns whether the neighbor may open a tunnel with this id. */
  boolean isAvailableRemoteId(long id) {
    return (id - lastId) % 2 != 0 && !legs.containsKey(id);
  }

  Leg addLeg(long id, PublicKey opener) {
    Leg leg = new Leg(id, opener);
    legs.put(id, leg);
    return leg;
  }

  Optional<Leg> findLeg(long id) {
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

  private void sendToNeighbor(TunnelMessage message) {
    neighbor.send(message, () -> {});
  }

  private void sendPendingData() {
    while (unwritten < MAX_UNWRITTEN_BYTES && !ready.isEmpty()) {
      Leg next = ready.iterator().next();
      ready.remove(next);
      if (next.trySendFrame()) {
        ready.add(next);
      }
    }
  }

  private void onDataWritten(int weight) {
    synchronized (tunnels) {
      unwritten -= weight;
      sendPendingData();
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
      this.memory = tunnels.registerLegMemory(this, opener);
    }

    void onData(Bytes content) {
      int weight = TunnelData.windowCostBytes(content);
      if (queuedWeight() + uncredited + weight > TunnelMessage.WINDOW_BYTES) {
        endTunnel(Cause.VIOLATION);
      } else {
        memory.addBuffered(weight);
        if (!memory.isClosed()) {
          enqueue(content);
        }
      }
    }

    void onCredit(int bytes) {
      if (bytes > inFlight) {
        endTunnel(Cause.VIOLATION);
      } else {
        inFlight -= bytes;
        onDataAvailable();
      }
    }

    /** Ends the tunnel without a message to the neighbor, which knows. */
    void closeSilently(Cause cause) {
      legs.remove(id);
      endTunnel(cause);
    }

    private boolean trySendFrame() {
      Optional<Integer> weight =
          peekFromOtherHalf()
              .map(TunnelData::windowCostBytes)
              .filter(next -> inFlight + next <= TunnelMessage.WINDOW_BYTES);
      weight.ifPresent(
          bytes -> {
            inFlight += bytes;
            unwritten += bytes;
            neighbor.send(new TunnelData(id, takeFromOtherHalf()), () -> onDataWritten(bytes));
          });
      return weight.isPresent();
    }

    @Override
    void onDataAvailable() {
      ready.add(this);
      sendPendingData();
    }

    @Override
    void onDataTaken(int weight) {
      memory.addBuffered(-weight);
      uncredited += weight;
      sendCreditIfDue();
    }

    void sendCreditIfDue() {
      if (uncredited >= TunnelMessage.WINDOW_BYTES / 4 && !tunnels.isThrottled(neighbor, this)) {
        sendToNeighbor(new TunnelCredit(id, uncredited));
        uncredited = 0;
      }
    }

    @Override
    void onEnded(Cause cause) {
      memory.close();
      ready.remove(this);
      if (legs.remove(id, this)) {
        sendToNeighbor(new TunnelClose(id, cause));
      }
    }
  }
}

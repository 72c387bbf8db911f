package org.alphadelta.chaos.engine;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.Optional;
import org.alphadelta.chaos.fault.MessageKeys;
import org.alphadelta.chaos.fault.Route;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * The connections between simulated nodes. Each delivers messages in order unless a fault delays
 * them, and is dialed again after it was closed.
 */
final class Links {
  private static final int MAX_LATENCY_MILLIS = 20;

  /** A real node dials again after this backoff, at the next of its periodic checks. */
  private static final int REDIAL_MILLIS = 250;

  private static final int DIAL_EVERY_MILLIS = 200;

  /** These frames cannot exceed a limit, and their constructors check all that a decoder does. */
  private static final ImmutableSet<FrameKind> FIXED_SIZE =
      Sets.immutableEnumSet(FrameKind.VOTE, FrameKind.HEIGHT_QUERY, FrameKind.CHAIN_STATUS);

  /** One node's end of a connection. The other node learns of a close only after a delay. */
  static final class End {
    final SimNode node;
    final SimNode peer;
    private End other = this;
    private boolean open = true;
    private long lastArrivalMillis;

    private End(SimNode node, SimNode peer) {
      this.node = node;
      this.peer = peer;
    }
  }

  private final World world;
  private final Draws latencies;
  private final MessageKeys keys = new MessageKeys();
  private long count;
  private @Nullable PeerMessage lastDecoded;

  Links(World world) {
    this.world = world;
    this.latencies = world.draws.of("latency");
  }

  /** Connects a node that has started to the other nodes. */
  void dialAll(SimNode node) {
    for (SimNode peer : world.nodes()) {
      if (!peer.key().equals(node.key())) {
        scheduleConnect(node, peer, 1 + latencyDraws(node, peer).below(MAX_LATENCY_MILLIS));
      }
    }
  }

  private Draws latencyDraws(SimNode node, SimNode peer) {
    return latencies.of(node.name()).of(peer.name());
  }

  private void scheduleConnect(SimNode node, SimNode peer, long millis) {
    world.time.schedule(millis, () -> connect(node, peer));
  }

  private void connect(SimNode node, SimNode peer) {
    Optional<End> mine = node.connection(peer.name());
    Optional<End> theirs = peer.connection(node.name());
    if (!node.hasAlphaOpen() || !peer.hasAlphaOpen() || (mine.isPresent() && theirs.isPresent())) {
      return;
    }
    if (node.process().isFrozen()
        || peer.process().isFrozen()
        || mine.isPresent()
        || theirs.isPresent()) {
      scheduleConnect(node, peer, MAX_LATENCY_MILLIS);
      return;
    }
    End near = new End(node, peer);
    End far = new End(peer, node);
    near.other = far;
    far.other = near;
    node.addConnection(near);
    peer.addConnection(far);
    node.process().execute(() -> node.onConnected(near));
    peer.process().execute(() -> peer.onConnected(far));
  }

  /** Closes a connection because of something that the peer sent. */
  void disconnectAndRedial(End end, String reason) {
    if (end.open) {
      String text = world.roster.replaceKeysWithNames(reason);
      world.record(new Event.PeerDisconnected(end.node.name(), end.peer.name(), text));
      close(end);
      int check = latencyDraws(end.node, end.peer).of("redial").below(DIAL_EVERY_MILLIS);
      scheduleConnect(end.node, end.peer, REDIAL_MILLIS + check);
    }
  }

  /** Closes one end. The other end closes after the messages on their way have arrived. */
  void close(End end) {
    if (!end.open) {
      return;
    }
    end.open = false;
    end.node.removeConnection(end);
    long millis = Math.max(1, end.lastArrivalMillis - world.time.now());
    world.time.schedule(millis, () -> end.peer.process().runWhenUnfrozen(() -> close(end.other)));
  }

  /** Records a message that its sender has no connection for. */
  void recordLost(Transmission transmission) {
    world.record(new Event.MessageLost(recordSent(transmission), Optional.empty()));
  }

  private Event.MessageSent recordSent(Transmission transmission) {
    Event.MessageSent sent = new Event.MessageSent(count++, transmission);
    world.record(sent);
    return sent;
  }

  /** Puts a message on the wire, where the scenario's faults act on it. */
  void transmit(End end, Transmission transmission) {
    if (!isDecodable(transmission.message())) {
      if (!end.node.isByzantine()) {
        throw new SimProcess.Exit(
            "it sent a message that cannot be decoded: " + transmission.message());
      }
      world.time.schedule(
          1, () -> disconnectWhenUnfrozen(end.other, "a message cannot be decoded"));
      return;
    }
    Event.MessageSent sent = recordSent(transmission);
    long key = keys.nextRandomnessKey(transmission);
    Route route = world.plan.applyNetworkFaults(transmission, key);
    long now = world.time.now();
    end.lastArrivalMillis =
        Math.max(end.lastArrivalMillis, now + 1 + latencies.of(key).below(MAX_LATENCY_MILLIS));
    long latency = end.lastArrivalMillis - now;
    if (route.lostTo().isPresent()) {
      world.record(new Event.MessageLost(sent, route.lostTo()));
    }
    if (route.corrupted()) {
      world.time.schedule(
          latency, () -> disconnectWhenUnfrozen(end.other, "a message was damaged on the wire"));
    }
    for (long delay : route.delaysMillis()) {
      world.time.schedule(latency + delay, () -> deliver(end.other, sent));
    }
  }

  private void disconnectWhenUnfrozen(End end, String reason) {
    end.node.process().runWhenUnfrozen(() -> disconnectAndRedial(end, reason));
  }

  private void deliver(End end, Event.MessageSent sent) {
    if (!end.open) {
      world.record(new Event.MessageLost(sent, Optional.empty()));
    } else if (end.node.process().isFrozen()) {
      end.node.process().runWhenUnfrozen(() -> deliver(end, sent));
    } else {
      world.record(new Event.MessageDelivered(sent));
      end.node.onMessageArrived(sent.transmission());
    }
  }

  /** Passes a message through the real encoder and decoder, once for a whole broadcast. */
  @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost as much as decoding.
  private boolean isDecodable(PeerMessage message) {
    if (message != lastDecoded && !FIXED_SIZE.contains(message.frameKind())) {
      Bytes bytes = new Envelope(message).canonical();
      if (Envelope.decode(message.frameKind(), bytes).toOptional().isEmpty()) {
        return false;
      }
      lastDecoded = message;
    }
    return true;
  }
}

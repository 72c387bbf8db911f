package org.alphadelta.node.p2p.tunnel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;

/**
 * One of the two halves of a tunnel on this node. A half faces either a neighbor or this node's own
 * connection. It queues the data that comes from there, until the other half takes it. The lock of
 * {@link Tunnels} guards all halves.
 */
abstract sealed class TunnelHalf permits TunnelMultiplexer.Leg, TunnelChannel {

  private final Deque<Bytes> queue = new ArrayDeque<>();
  private int queuedWeight;
  private TunnelHalf other = this;
  private Runnable onEnd = () -> {};
  private boolean ended;

  /** Makes a tunnel of two halves. {@code onEnd} runs once when it ends. */
  static void join(TunnelHalf one, TunnelHalf two, Runnable onEnd) {
    one.other = two;
    two.other = one;
    one.onEnd = onEnd;
  }

  /** The other half has data for this one. */
  abstract void onDataAvailable();

  /** The other half has taken data of this weight. */
  abstract void onDataTaken(int weight);

  abstract void onEnded(Cause cause);

  final void enqueue(Bytes content) {
    queue.add(content);
    queuedWeight += TunnelData.windowCostBytes(content);
    other.onDataAvailable();
  }

  final int queuedWeight() {
    return queuedWeight;
  }

  /** Returns the next data of the other half, without taking it. */
  final Optional<Bytes> peekFromOtherHalf() {
    return Optional.ofNullable(other.queue.peek());
  }

  /** Takes the next data of the other half. */
  final Bytes takeFromOtherHalf() {
    Bytes content = other.queue.remove();
    other.queuedWeight -= TunnelData.windowCostBytes(content);
    if (!ended) {
      other.onDataTaken(TunnelData.windowCostBytes(content));
    }
    return content;
  }

  final TunnelHalf otherHalf() {
    return other;
  }

  final boolean hasEnded() {
    return ended;
  }

  /** Ends both halves. Data that waits for a neighbor is lost. */
  final void endTunnel(Cause cause) {
    if (!ended) {
      ended = true;
      onEnd.run();
      if (cause != Cause.ENDED) {
        queue.clear();
      }
      onEnded(cause);
      other.endTunnel(cause);
    }
  }
}

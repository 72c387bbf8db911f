package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.alphadelta.protocol.wire.FrameKind;

/** Counts the messages of all peer connections, and their bytes without TLS. */
public final class PeerMetrics {
  private record Traffic(CounterDataPoint messages, CounterDataPoint bytes) {
    void add(int frameBytes) {
      messages.inc();
      bytes.inc(frameBytes);
    }
  }

  // Resolved once, so that counting a message needs no lookup of labels.
  private final Map<FrameKind, Traffic> sent = new EnumMap<>(FrameKind.class);
  private final Map<FrameKind, Traffic> received = new EnumMap<>(FrameKind.class);

  PeerMetrics(Instruments create) {
    Counter messages =
        create.counter(
            "adn_peer_messages_total",
            "Number of messages sent to and received from peers",
            "direction",
            "kind");
    Counter bytes =
        create.counter(
            "adn_peer_message_bytes_total",
            "Bytes sent to and received from peers, without TLS overhead",
            "direction",
            "kind");
    for (FrameKind kind : FrameKind.values()) {
      String[] out = {"sent", kind.toString()};
      String[] in = {"received", kind.toString()};
      sent.put(kind, new Traffic(messages.labelValues(out), bytes.labelValues(out)));
      received.put(kind, new Traffic(messages.labelValues(in), bytes.labelValues(in)));
    }
  }

  public void recordSent(FrameKind kind, int frameBytes) {
    Objects.requireNonNull(sent.get(kind)).add(frameBytes);
  }

  public void recordReceived(FrameKind kind, int frameBytes) {
    Objects.requireNonNull(received.get(kind)).add(frameBytes);
  }
}

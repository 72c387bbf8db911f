package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;

/**
 * One actor's part of a gauge. During an upgrade a node runs two chains of each kind, and the gauge
 * shows their sum. The actor must set its part to 0 when it stops. Not thread-safe.
 */
public final class GaugeShare {
  private final GaugeDataPoint sum;
  private long value;

  GaugeShare(GaugeDataPoint sum) {
    this.sum = sum;
  }

  public void set(long now) {
    if (now != value) {
      sum.inc((double) (now - value));
      value = now;
    }
  }
}

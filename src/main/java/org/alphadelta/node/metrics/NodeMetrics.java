package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.lang.management.ManagementFactory;

/**
 * The registry of a node's counters and histograms. A process has one, so they keep counting across
 * an upgrade. Thread-safe.
 */
public final class NodeMetrics {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Instruments instruments = new Instruments(registry);
  private final ChainMetrics chains = new ChainMetrics(instruments);
  private final MempoolMetrics mempool = new MempoolMetrics(instruments);
  private final PeerMetrics peers = new PeerMetrics(instruments);
  private final DiskMetrics disk = new DiskMetrics(instruments);
  private final HttpMetrics http = new HttpMetrics(instruments);
  private boolean hasJvm;

  public ChainMetrics chains() {
    return chains;
  }

  public MempoolMetrics mempool() {
    return mempool;
  }

  public PeerMetrics peers() {
    return peers;
  }

  public DiskMetrics disk() {
    return disk;
  }

  public HttpMetrics http() {
    return http;
  }

  /**
   * Returns the current values, including those of the JVM. It blocks, so actors must not call it.
   */
  public MetricSnapshots scrape() {
    registerJvm();
    return registry.scrape();
  }

  /**
   * Adds the JVM's metrics at the first scrape, so that loading them does not delay the start. The
   * library's thread metrics are left out. They search for deadlocks, which stops all threads, and
   * any client of the public port could trigger that.
   */
  private synchronized void registerJvm() {
    if (hasJvm) {
      return;
    }
    hasJvm = true;
    JvmMemoryMetrics.builder().register(registry);
    JvmBufferPoolMetrics.builder().register(registry);
    JvmGarbageCollectorMetrics.builder().register(registry);
    ProcessMetrics.builder().register(registry);
    GaugeWithCallback.builder()
        .name("jvm_threads_current")
        .help("Number of live platform threads")
        .callback(value -> value.call(ManagementFactory.getThreadMXBean().getThreadCount()))
        .register(registry);
  }
}

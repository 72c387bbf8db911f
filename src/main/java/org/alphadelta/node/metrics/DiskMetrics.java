package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.alphadelta.core.Labeled;

/** Records the duration of durable writes, and reports the space on each volume. */
public final class DiskMetrics {
  /** What a write has made durable. */
  public enum Store implements Labeled {
    BLOCKS,
    CONSENSUS_LOG,
    SIGN_STATE,
    OTHER
  }

  private static final double[] SECONDS = {
    0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5
  };

  private final Histogram syncs;

  /** A directory on each volume, by its path within the home. */
  private volatile Map<String, Path> volumes = Map.of();

  DiskMetrics(Instruments create) {
    syncs =
        create.histogram(
            "adn_fsync_duration_seconds",
            "Time to make a write durable. For blocks it includes the write",
            "store",
            SECONDS);
    for (Store store : Store.values()) {
      syncs.initLabelValues(store.label());
    }
    registerVolumeGauge(
        create,
        "adn_volume_free_bytes",
        "Free space on each volume of the node's home",
        File::getUsableSpace);
    registerVolumeGauge(
        create,
        "adn_volume_size_bytes",
        "Size of each volume of the node's home",
        File::getTotalSpace);
  }

  private void registerVolumeGauge(
      Instruments create, String name, String help, ToLongFunction<File> bytes) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("volume")
        .callback(
            value ->
                volumes.forEach(
                    (label, folder) ->
                        value.call((double) bytes.applyAsLong(folder.toFile()), label)))
        .register(create.registry());
  }

  /** Sets the volumes to report. {@code folders} has one directory of {@code home} on each. */
  public void setVolumes(Path home, List<Path> folders) {
    volumes =
        folders.stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    folder -> folder.equals(home) ? "." : home.relativize(folder).toString(),
                    Function.identity()));
  }

  public void recordSync(Store store, long nanos) {
    syncs.labelValues(store.label()).observe(Unit.nanosToSeconds(nanos));
  }
}

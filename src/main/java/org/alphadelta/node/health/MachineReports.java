package org.alphadelta.node.health;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.MonotonicClock;

/**
 * Keeps the latest report of each machine of a cluster. This is all that a node's actors share with
 * the Akka Cluster, so they never wait for it. Thread-safe.
 */
public final class MachineReports {
  /** How long a report counts. A machine makes one every second. */
  public static final Duration LIFETIME = Duration.ofSeconds(3);

  private record Dated(MachineReport report, long atMillis) {}

  private final String self;
  private final List<String> names;
  private final MonotonicClock clock;
  private final Map<String, Dated> latest = new ConcurrentHashMap<>();

  /** {@code names} are those of all machines, including {@code self}. */
  public MachineReports(String self, List<String> names, MonotonicClock clock) {
    this.self = self;
    this.names = List.copyOf(names);
    this.clock = clock;
  }

  public void record(String machine, MachineReport report) {
    latest.put(machine, new Dated(report, clock.millis()));
  }

  public void recordOwn(MachineReport report) {
    record(self, report);
  }

  /** Returns this machine's report, whose state is unknown while the node's root actor hangs. */
  public MachineReport own() {
    return recentReport(self);
  }

  public ClusterHealth health(Optional<HealthSnapshot.Signer> signer) {
    return ClusterHealth.of(self, Maps.toMap(names, this::recentReport), signer);
  }

  private MachineReport recentReport(String machine) {
    return Optional.ofNullable(latest.get(machine))
        .filter(one -> clock.millis() - one.atMillis() <= LIFETIME.toMillis())
        .map(Dated::report)
        .orElse(MachineReport.UNKNOWN);
  }
}

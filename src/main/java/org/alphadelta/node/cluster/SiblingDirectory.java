package org.alphadelta.node.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.health.MachineReports;

/** Knows from their heartbeats which of the configured machines run. */
final class SiblingDirectory implements MachineDirectory {
  /**
   * For so many polls of {@link Membership}, a machine listens for silent siblings before it founds
   * a cluster without them.
   */
  static final int POLLS_BEFORE_FOUNDING = 10;

  private record Heartbeat(Listed entry, long atMillis) {}

  private final int siblings;
  private final MonotonicClock clock;
  private final Map<String, Heartbeat> heartbeats = new TreeMap<>();
  private Optional<Listed> own = Optional.empty();
  private long pollsOutside;

  SiblingDirectory(int siblings, MonotonicClock clock) {
    this.siblings = siblings;
    this.clock = clock;
  }

  synchronized void onHeartbeat(String machine, Listed entry) {
    heartbeats.put(machine, new Heartbeat(entry, clock.millis()));
  }

  synchronized Optional<Listed> findRunning(String machine) {
    return Optional.ofNullable(heartbeats.get(machine))
        .filter(last -> clock.millis() - last.atMillis() <= MachineReports.LIFETIME.toMillis())
        .map(Heartbeat::entry);
  }

  synchronized boolean hasJoined() {
    return own.filter(Listed::joined).isPresent();
  }

  @Override
  public synchronized List<Listed> runningMachines() {
    List<Listed> running = new ArrayList<>();
    heartbeats.keySet().forEach(machine -> findRunning(machine).ifPresent(running::add));
    if (hasJoined() || running.size() == siblings || pollsOutside >= POLLS_BEFORE_FOUNDING) {
      own.ifPresent(running::add);
    }
    return running;
  }

  @Override
  public synchronized void publishOwnEntry(Listed self) {
    own = Optional.of(self);
    pollsOutside = self.joined() ? 0 : pollsOutside + 1;
  }
}

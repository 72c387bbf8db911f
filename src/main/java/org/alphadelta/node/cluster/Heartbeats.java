package org.alphadelta.node.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.core.MonotonicClock;

/**
 * Tells from successive polls which machines run, and whether the seat (the right to sign) is
 * vacant. It times their counters on this process's monotonic clock. One thread observes, and any
 * thread may ask {@link #mayBeRunning}.
 */
public final class Heartbeats {
  /**
   * A machine whose counter stands for this long is down. It is also the time that a machine gets
   * to take an offered seat, to open its session, and to check a new server.
   */
  static final long SILENCE_MILLIS = 3_000;

  /**
   * A longer gap between two polls is an outage or a freeze, and says little about other machines.
   */
  private static final long MAX_STEP_MILLIS = 1_000;

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private record Last(long beat, long atMillis, boolean risen, boolean stopped) {}

  private final MonotonicClock clock;
  private volatile Map<String, Last> machines = Map.of();
  private volatile long watchedMillis;
  private long polledAt;
  private String server = "";
  private long serverAt;
  private String claim = "";
  private long claimAt;

  public Heartbeats(MonotonicClock clock) {
    this.clock = clock;
    this.polledAt = clock.millis();
  }

  void observe(SeatPoll poll) {
    long polled = clock.millis();
    long now = watchedMillis + Math.min(polled - polledAt, MAX_STEP_MILLIS);
    polledAt = polled;
    serverAt = server.equals(poll.server()) ? serverAt : now;
    server = poll.server();
    claimAt = claim.equals(poll.seat().fencingToken()) ? claimAt : now;
    claim = poll.seat().fencingToken();
    Map<String, Last> next = new TreeMap<>();
    for (MachineRow row : poll.machines()) {
      boolean stopped = row.process().isEmpty();
      Last last = machines.getOrDefault(row.name(), new Last(row.beat(), now, false, stopped));
      next.put(
          row.name(),
          row.beat() == last.beat()
              ? new Last(row.beat(), last.atMillis(), last.risen(), stopped)
              : new Last(row.beat(), now, row.beat() > last.beat(), stopped));
    }
    machines = next;
    watchedMillis = now;
  }

  /**
   * For commands: polls until each wanted machine is known to run or to be down, for up to three
   * seconds.
   */
  SeatPoll pollUntilLivenessKnown(Connection open, Predicate<String> wanted) throws SQLException {
    while (true) {
      SeatPoll poll = SeatPoll.read(open);
      observe(poll);
      if (machines.keySet().stream()
          .filter(wanted)
          .allMatch(name -> hasRecentHeartbeat(name) || !mayBeRunning(name))) {
        return poll;
      }
      Uninterruptibles.sleepUninterruptibly(SAMPLE_INTERVAL);
    }
  }

  /**
   * Returns for how long this process has watched the database. All delays are measured by this.
   */
  long watchedMillis() {
    return watchedMillis;
  }

  /**
   * Returns whether a machine may be running: it has not stopped, and has not been found silent.
   */
  boolean mayBeRunning(String name) {
    Last last = machines.get(name);
    return last != null && !last.stopped() && watchedMillis - last.atMillis() < SILENCE_MILLIS;
  }

  /** Returns whether a machine has been seen to send a heartbeat lately. */
  boolean hasRecentHeartbeat(String name) {
    Last last = machines.get(name);
    return last != null && last.risen() && mayBeRunning(name);
  }

  /** Returns whether the last takeover is over, so that other work no longer delays it. */
  boolean hasSeatBeenStableBriefly() {
    return watchedMillis - claimAt >= MAX_STEP_MILLIS;
  }

  List<String> machinesSilentFor(Duration time) {
    return machines.entrySet().stream()
        .filter(one -> watchedMillis - one.getValue().atMillis() >= time.toMillis())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Observes a poll, and returns why the seat is vacant for machine {@code name}, if it is. */
  Optional<String> observeAndDescribeVacancy(SeatPoll poll, String name) {
    observe(poll);
    String holder = poll.seat().holder();
    if (hasPendingRollbackChecks(poll)) {
      return Optional.empty();
    } else if (holder.isEmpty() && poll.offered().isEmpty()) {
      return Optional.of(
          poll.seat().epoch() == poll.seat().doubt().trusted()
              ? "signing had been paused, because the database may have lost writes"
              : "the seat was free");
    } else if (holder.isEmpty() && poll.offered().equals(name)) {
      return Optional.of("it was moved here");
    } else if (watchedMillis - claimAt < SILENCE_MILLIS) {
      return Optional.empty();
    } else if (holder.isEmpty()) {
      return Optional.of(poll.offered() + " did not take it");
    } else if (!poll.connected()) {
      return Optional.of(
          poll.isServerCheckedForRollback()
              ? "the session of " + holder + " had ended"
              : "the database had restarted or failed over");
    } else if (!mayBeRunning(holder)) {
      return Optional.of(holder + " was silent");
    }
    // TakeoverRule judges only holders that sign. This one may hang in a recovery.
    return poll.holder()
        .filter(row -> poll.seat().doubt().exists() && !row.progress().stuck().isEmpty())
        .map(row -> holder + " was stuck");
  }

  /** A machine that knows of lost writes gets time to say so. It does that before its heartbeat. */
  private boolean hasPendingRollbackChecks(SeatPoll poll) {
    return !poll.isServerCheckedForRollback()
        && watchedMillis - serverAt < SILENCE_MILLIS
        && poll.machines().stream()
            .anyMatch(row -> row.beat() == 0 || !row.server().equals(server));
  }
}

package org.alphadelta.testnet;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Processes;

/**
 * Polls the nodes until a condition holds. The timeout counts blocks, so it adapts to a slow
 * machine. A wait fails when a chain has grown by {@link #MAX_BLOCKS}, when all chains stall for
 * {@link #STALL_TIMEOUT}, or when a node exits.
 */
final class Watch {
  static final long MAX_BLOCKS = 500;
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final List<Participant> participants;
  private final Processes processes;
  private final LongSupplier nanos;
  private final long planned;

  /**
   * Creates a poller for the given nodes. {@code planned} is the number of blocks between the
   * upgrade proposal and its activation. Each wait may last that many blocks in addition to {@link
   * #MAX_BLOCKS}.
   */
  Watch(
      Collection<Participant> participants, Processes processes, LongSupplier nanos, long planned) {
    this.planned = planned;
    this.participants = List.copyOf(participants);
    this.processes = processes;
    this.nanos = nanos;
  }

  /**
   * Polls the nodes' status until {@code question} returns a value, and returns that value.
   *
   * @param what completes "waiting for ..." in the error message
   * @throws MissionFailed if the wait times out or a node exits
   */
  <T> T until(String step, String what, Function<StatusPoll, Optional<T>> question) {
    Deadline deadline = new Deadline(nanos.getAsLong(), planned);
    while (true) {
      StatusPoll round = StatusPoll.ask(participants);
      Optional<T> answer = question.apply(round);
      if (answer.isPresent()) {
        return answer.get();
      }
      Optional<String> end = processes.lost().or(() -> deadline.end(round, nanos.getAsLong()));
      if (end.isPresent()) {
        throw new MissionFailed(step, "gave up waiting for " + what + ": " + end.get());
      }
      pause(step);
    }
  }

  /** Polls until the condition holds, like {@link #until}. */
  void untilTrue(String step, String what, Function<StatusPoll, Boolean> condition) {
    until(step, what, round -> condition.apply(round) ? Optional.of(round) : Optional.empty());
  }

  StatusPoll now() {
    return StatusPoll.ask(participants);
  }

  private static void pause(String step) {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MissionFailed(step, "interrupted");
    }
  }

  /**
   * Decides when to give up waiting for a condition: when a chain has grown by too many blocks, or
   * when no chain has grown for too long.
   */
  static final class Deadline {
    private final Map<String, Long> first = new TreeMap<>();
    private final long blocks;
    private Map<String, Long> last = Map.of();
    private long movedAt;

    Deadline(long nanos, long planned) {
      this.blocks = planned + MAX_BLOCKS;
      this.movedAt = nanos;
    }

    /** Returns the reason to give up, or empty if the wait should continue. */
    Optional<String> end(StatusPoll round, long nanos) {
      Map<String, Long> heights = round.heights();
      heights.forEach(first::putIfAbsent);
      if (!heights.equals(last)) {
        last = heights;
        movedAt = nanos;
      }
      Optional<String> grown =
          heights.entrySet().stream()
              .filter(e -> e.getValue() - first.getOrDefault(e.getKey(), 0L) > blocks)
              .map(
                  e ->
                      e.getKey()
                          + " grew from "
                          + first.get(e.getKey())
                          + " to "
                          + e.getValue()
                          + " meanwhile")
              .findFirst();
      boolean still = nanos - movedAt > STALL_TIMEOUT.toNanos();
      return grown.or(
          () ->
              still
                  ? Optional.of(
                      "no new block for "
                          + STALL_TIMEOUT.toSeconds()
                          + " s; last status: "
                          + shown(round))
                  : Optional.empty());
    }

    private static String shown(StatusPoll round) {
      Map<String, Long> heights = round.heights();
      if (!heights.isEmpty()) {
        return heights.toString();
      }
      List<String> phases =
          round.statuses().entrySet().stream()
              .map(e -> e.getKey() + " " + e.getValue().phase())
              .toList();
      return phases.isEmpty() ? "no node responds" : phases.toString();
    }
  }
}

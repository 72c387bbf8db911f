package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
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
 * Waits for a condition that can be observed from outside. Patience is counted in blocks: a wait
 * fails when some chain has grown by {@link #PATIENCE_BLOCKS} meanwhile, when nothing at all moves
 * for {@link #STANDSTILL}, or when a node ends.
 */
final class Watch {
  static final long PATIENCE_BLOCKS = 500;
  static final Duration STANDSTILL = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final List<Participant> participants;
  private final Processes processes;
  private final LongSupplier nanos;
  private final long planned;

  /** {@code planned}: blocks from a proposal to its activation, which use up no patience. */
  Watch(
      Collection<Participant> participants, Processes processes, LongSupplier nanos, long planned) {
    this.planned = planned;
    this.participants = List.copyOf(participants);
    this.processes = processes;
    this.nanos = nanos;
  }

  /**
   * The first non-empty answer to a question about all nodes' statuses.
   *
   * @param what completes "waiting for ..."
   * @throws MissionFailed when patience ends
   */
  <T> T until(String step, String what, Function<StatusPoll, Optional<T>> question) {
    Patience patience = new Patience(nanos.getAsLong(), planned);
    while (true) {
      StatusPoll round = StatusPoll.ask(participants);
      Optional<T> answer = question.apply(round);
      if (answer.isPresent()) {
        return answer.get();
      }
      Optional<String> end = processes.lost().or(() -> patience.end(round, nanos.getAsLong()));
      if (end.isPresent()) {
        throw new MissionFailed(step, "waiting for " + what + ": " + end.get());
      }
      pause(step);
    }
  }

  /** Like {@link #until}, for a plain condition. */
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

  /** The progress seen during one wait. */
  static final class Patience {
    private final Map<String, Long> first = new TreeMap<>();
    private final long blocks;
    private Map<String, Long> last = Map.of();
    private long movedAt;

    Patience(long nanos, long planned) {
      this.blocks = planned + PATIENCE_BLOCKS;
      this.movedAt = nanos;
    }

    /** Why patience ends, if it does. */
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
      boolean still = nanos - movedAt > STANDSTILL.toNanos();
      return grown.or(
          () ->
              still
                  ? Optional.of(
                      "nothing moved for " + STANDSTILL.toSeconds() + " s at " + shown(round))
                  : Optional.empty());
    }

    private static String shown(StatusPoll round) {
      Map<String, Long> heights = round.heights();
      if (!heights.isEmpty()) {
        return heights.toString();
      }
      List<String> phases =
          round.statuses().entrySet().stream()
              .map(e -> e.getKey() + " " + phase(e.getValue()))
              .toList();
      return phases.isEmpty() ? "no node that answers" : phases.toString();
    }

    private static String phase(JsonNode status) {
      return status.path("phase").asText("?");
    }
  }
}

package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a scripted test expects one node to say about its fault. Each record is a key under {@code
 * expect}.
 */
public sealed interface Observation {
  String node();

  /**
   * An element of {@code reports}: some status of the node has this condition.
   *
   * @param names exactly the validators that the condition names then, or empty if they do not
   *     matter
   */
  record Reports(String node, String condition, Optional<List<String>> names)
      implements Observation {}

  /** An element of {@code never-reports}: no status of the node has this condition. */
  record NeverReports(String node, String condition) implements Observation {}

  /** An element of {@code journals}: the machine's own journal has this condition. */
  record Journals(String node, String condition) implements Observation {}

  /** An element of {@code never-journals}: the machine's own journal lacks this condition. */
  record NeverJournals(String node, String condition) implements Observation {}

  /** An element of {@code misses-heights}: the validator journals heights that it has missed. */
  record MissesHeights(String node) implements Observation {}

  /** An element of {@code stays-live}: the node never fails {@code /livez}. */
  record StaysLive(String node) implements Observation {}

  /**
   * An element of {@code keeps-pace}: the faults of this validator's machines cost the chains no
   * round.
   *
   * @param within by how much the longest wait for a block may grow
   * @param after for how long after the start of a fault the pace does not matter
   */
  record KeepsPace(String node, Duration within, Optional<Duration> after) implements Observation {}

  /**
   * An element of {@code names-host}: the status of this validator's cluster names the host that a
   * fault has struck.
   *
   * @param after how long after the start of the fault it must do so
   */
  record NamesHost(String node, Duration after) implements Observation {}
}

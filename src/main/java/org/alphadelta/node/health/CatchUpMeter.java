package org.alphadelta.node.health;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Measures how fast a node advances on one chain. It reads no clock, and is not thread-safe. */
public final class CatchUpMeter {
  /** The pace is the average over this time. */
  private static final long WINDOW_MILLIS = 30_000;

  private static final long SAMPLE_MILLIS = 1_000;

  /** Blocks arrive in batches, so a shorter measurement means little. */
  private static final long SHORTEST_MILLIS = 3_000;

  private record Sample(long millis, long height, long lag) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * Notes the node's position, and returns its progress.
   *
   * @param millis a monotonic time
   * @param lag the number of blocks by which the node is behind its peers
   */
  public HealthSnapshot.CatchUp recordSample(long millis, long height, long lag) {
    // A distance that has just become known starts a new measurement.
    samples.removeIf(old -> millis - old.millis() > WINDOW_MILLIS || (old.lag() == 0 && lag > 0));
    if (samples.isEmpty() || millis - samples.getLast().millis() >= SAMPLE_MILLIS) {
      samples.addLast(new Sample(millis, height, lag));
    }
    Sample first = samples.getFirst();
    long elapsed = millis - first.millis();
    if (elapsed < SHORTEST_MILLIS) {
      return new HealthSnapshot.CatchUp(lag, Optional.empty(), Optional.empty());
    }
    long gained = first.lag() - lag;
    return new HealthSnapshot.CatchUp(
        lag,
        Optional.of((height - first.height()) * 60_000 / elapsed),
        gained > 0 && lag > 0
            ? Optional.of(
                (long) Math.min(Integer.MAX_VALUE, Math.ceil(elapsed / 1000.0 * lag / gained)))
            : Optional.empty());
  }
}

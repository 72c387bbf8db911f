package org.alphadelta.swap;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.alphadelta.ledger.BlockExecutor;

/**
 * Compares this machine's clock with the timestamps of recent blocks. It is not thread-safe.
 *
 * <p>A block is decided some time after its timestamp, so the smallest differences are the most
 * accurate. The smallest third is ignored, because up to a third of the proposers may lie.
 */
final class ClockComparison {
  /** The number of samples needed for a result. */
  static final int LEAST = 5;

  private static final int MOST = 9;

  private final Deque<Long> aheadMillis = new ArrayDeque<>();

  void add(long ahead) {
    if (aheadMillis.size() == MOST) {
      aheadMillis.removeFirst();
    }
    aheadMillis.addLast(ahead);
  }

  /**
   * Returns an obstacle if the clock is so far off that this machine and the others would reject
   * each other's blocks.
   */
  Optional<Obstacle> obstacle() {
    if (aheadMillis.size() < LEAST) {
      return Optional.empty();
    }
    long ahead = aheadMillis.stream().sorted().toList().get(aheadMillis.size() / 3);
    if (Math.abs(ahead) <= BlockExecutor.MAX_DRIFT_MILLIS) {
      return Optional.empty();
    }
    // The text omits the exact difference, or every check would journal a new obstacle.
    return Optional.of(
        Obstacle.of(
            Obstacle.Kind.CLOCK_WRONG,
            "clock of this machine",
            (ahead < 0 ? "behind" : "ahead of") + " other validators",
            "at most " + BlockExecutor.MAX_DRIFT_MILLIS + " ms from them"));
  }
}

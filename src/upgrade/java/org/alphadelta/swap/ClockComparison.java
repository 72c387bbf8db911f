package org.alphadelta.swap;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.alphadelta.ledger.BlockExecutor;

/**
 * Estimates how far this machine's clock is from the clocks of the other validators. Each sample is
 * the local time at which a block was seen, minus the block's timestamp. This class is not
 * thread-safe.
 *
 * <p>Consensus delay inflates the samples, so small samples are the most accurate. Up to a third of
 * the proposers may lie, however. The estimate is therefore the smallest sample that remains after
 * the lowest third is dropped.
 */
final class ClockComparison {
  /**
   * The minimum number of block timestamps that must be compared with the local clock before the
   * clock can be reported as wrong.
   */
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
   * Returns a reason to block the upgrade if this machine's clock is so far off that this validator
   * and the others would reject each other's blocks.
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
            "a time " + (ahead < 0 ? "behind" : "ahead of") + " other validators",
            "at most " + BlockExecutor.MAX_DRIFT_MILLIS + " ms from them"));
  }
}

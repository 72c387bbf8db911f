package org.alphadelta.protocol.ledger;

import java.util.Optional;

/**
 * Tells a block's age from its timestamp. Timestamps never fall, so after the validators' clocks
 * have jumped ahead, old and new blocks alike are dated in the future.
 */
public final class BlockAge {
  /** A proposer may date its block ahead, and a clock that is not wrong may lag by as much. */
  private static final long MAX_LEAD_MILLIS = 2 * BlockExecutor.MAX_DRIFT_MILLIS;

  private BlockAge() {}

  /**
   * Returns the age in milliseconds, or empty for a block from the future.
   *
   * @param elapsedMillis the clock minus the block's timestamp
   */
  public static Optional<Long> of(long elapsedMillis) {
    return elapsedMillis < -MAX_LEAD_MILLIS
        ? Optional.empty()
        : Optional.of(Math.max(0, elapsedMillis));
  }
}

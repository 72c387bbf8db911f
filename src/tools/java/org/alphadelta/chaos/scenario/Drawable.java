package org.alphadelta.chaos.scenario;

/**
 * An operation that the explorer may put into a scenario. These methods only help the explorer and
 * the shrinker to choose scenarios. No verdict depends on them.
 */
public interface Drawable {
  /** Draws the arguments of one call. The default chooses a node to which the operation applies. */
  default Arguments draw(Drawing drawing) {
    return drawing.chooseSubject();
  }

  /** Returns whether the nodes are in a state in which an operator would try this. */
  default boolean applies(Arguments given, Stage now) {
    return true;
  }

  /**
   * Returns whether the operation must end as expected, whatever the faulty nodes do. The explorer
   * itself sees to it that the newest chains keep an honest quorum.
   */
  default boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node());
  }

  /** Returns how the operation will probably end. */
  default OperationOutcome expectedOutcome(Arguments given, Stage now) {
    return OperationOutcome.DONE;
  }

  /**
   * Returns the probable stage after the operation, provided that it is neither refused nor
   * stalled. {@code now} already includes {@link OperationType#begin}.
   */
  default Stage expectedAfter(Arguments given, Stage now) {
    return now;
  }
}

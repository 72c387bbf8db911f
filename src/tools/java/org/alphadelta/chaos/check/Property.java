package org.alphadelta.chaos.check;

import org.alphadelta.chaos.history.Event;

/**
 * Something that must hold in a run. Implement it to check a property of your own.
 *
 * <p>An instance checks one run, on one thread. For each entry of the history, the checker first
 * updates the {@link RunFacts}. It then calls {@link #onEvent}, followed by {@link #onSignature}
 * and {@link #onBlock} for the entry's news. A property that throws an exception is not called
 * again, and its verdict is unknown.
 */
public interface Property {
  /** Returns the name under which the result lists this property, such as "agreement". */
  String name();

  /** Returns one sentence that says what must hold. */
  String description();

  /**
   * Returns whether a violation is still a violation if entries of the history are missing. If not,
   * the property is checked only up to the first gap.
   */
  default boolean toleratesGaps() {
    return false;
  }

  /** Returns whether this property cannot be checked in a run without relays. */
  default boolean needsMessages() {
    return false;
  }

  default void onEvent(Event event, RunFacts run, PropertyFindings findings) {}

  /** Is called for each new valid signature, and whenever an honest node shows one of its own. */
  default void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {}

  /**
   * Is called once for each block that an honest node has stored, in the order of the heights. A
   * Delta block comes after the Alpha block that it refers to.
   */
  default void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {}

  /**
   * Is called whenever a result is requested, so it must not change this property's state. A
   * violation that is found here does not stop the run.
   */
  default void atEnd(RunFacts run, PropertyFindings findings) {}
}

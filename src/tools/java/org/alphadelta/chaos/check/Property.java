package org.alphadelta.chaos.check;

import java.util.List;
import org.alphadelta.chaos.history.Event;

/**
 * Something that must hold in a run. Implement it to check a property of your own.
 *
 * <p>An instance checks one run, on one thread. For each entry of the history, the checker first
 * updates the {@link RunFacts}. It then calls {@link #onEvent}, followed by {@link #onSignature}
 * and {@link #onBlock} for the entry's news. A property that throws an exception is not called
 * again, and its verdict is unknown.
 *
 * <p>A property need not know which faults a scenario has. Its {@link Kind} tells the checker when
 * its findings count.
 */
public interface Property {
  /** When a property is judged. */
  enum Kind {
    /**
     * Something bad never happens, whatever faults act. After an interruption, the property is
     * judged up to that moment.
     */
    SAFETY,

    /**
     * Something good happens once the faults have ended. The property lists what is still missing
     * in {@link Property#listDebts}, and the checker applies the deadline of {@link Liveness}. A
     * violation that the property reports by itself is only unknown if a fault is on, or if one of
     * its nodes owes no progress. A run that is cut short is not judged.
     */
    LIVENESS,

    /**
     * The scenario's author expects this of one scripted run, perhaps while its fault lasts. A run
     * that is cut short is not judged.
     */
    EXPECTATION
  }

  /** Returns the name under which the result lists this property, such as "agreement". */
  String name();

  /** Returns one sentence that says what must hold. */
  String description();

  /** Returns when this property is judged. The default is safety. */
  default Kind kind() {
    return Kind.SAFETY;
  }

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
   * Returns what the nodes have yet to do for a {@link Kind#LIVENESS} property. It is called at any
   * time after the faults have ended, and must not change this property's state. The checker
   * ignores the debts of nodes that owe no progress. A run of whole nodes goes on until the others
   * are paid or overdue.
   */
  default List<Debt> listDebts(RunFacts run) {
    return List.of();
  }

  /**
   * Is called whenever a result is requested, so it must not change this property's state. A
   * violation that is found here does not stop the run.
   */
  default void atEnd(RunFacts run, PropertyFindings findings) {}
}

package org.alphadelta.chaos.real;

import org.alphadelta.chaos.scenario.Operation;

/**
 * Accompanies the operators of a real run, on their thread. Each method does nothing by default.
 */
public interface Narrator {

  Narrator SILENT = new Narrator() {};

  /** Receives each command as it is typed. Any thread may call this. */
  default void typed(String command) {}

  /** Is called before an operation of a life. Before the first, all founders run both chains. */
  default void before(Operation operation, Life life) {}

  /** Is called after an operation has succeeded. */
  default void after(Operation operation, Life life) {}
}

package org.alphadelta.chaos.operations;

import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.OperationType;

/**
 * An operation of a scenario, whether it is built in or your own. A scenario names the class {@code
 * FooBar} with {@code does = foo-bar}. Your class must be public, with a public constructor without
 * parameters. Only {@link #perform} is required: {@link OperationType} has defaults for all the
 * rest.
 */
public interface Operation extends OperationType {
  /**
   * Carries the operation out, while faults and Byzantine nodes act. It may block, which takes only
   * virtual time in the simulator. Afterwards its node, or else every running node, must get new
   * blocks. An exception of your own code makes the verdict unknown.
   */
  void perform(Operator operator, Arguments arguments) throws Exception;
}

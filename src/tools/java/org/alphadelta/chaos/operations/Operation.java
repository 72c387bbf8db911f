package org.alphadelta.chaos.operations;

import java.util.List;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Parameter;

/**
 * Something that operators do to a network, such as a backup. A scenario names your class {@code
 * FooBar} with {@code does = foo-bar}. The class must be public, with a public constructor without
 * parameters. One instance serves all calls, so it must keep no state.
 */
public interface Operation {
  /** Returns one sentence on what the operators do, for {@code adn chaos list}. */
  default String description() {
    return "Runs the class " + getClass().getName() + ".";
  }

  /**
   * Returns the settings that a scenario may give. One called "node" names the node that the
   * operation is about.
   */
  default List<Parameter> parameters() {
    return List.of();
  }

  /**
   * Carries the operation out, while faults and Byzantine nodes act. It may block, which takes only
   * virtual time in the simulator. Afterwards its node, or else every running node, must get new
   * blocks. An exception of your own code makes the verdict unknown.
   */
  void perform(Operator operator, Arguments given) throws Exception;
}

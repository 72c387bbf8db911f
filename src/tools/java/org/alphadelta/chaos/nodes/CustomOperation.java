package org.alphadelta.chaos.nodes;

import com.google.common.base.CaseFormat;
import java.util.List;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Parameter;

/**
 * An operation of your own. A life names the class {@code FooBar} with {@code does = foo-bar}. The
 * class needs a public constructor without parameters, and each use gets its own instance.
 */
public interface CustomOperation {
  /** Returns the name that scenarios use. */
  default String name() {
    return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, getClass().getSimpleName());
  }

  /** Returns one sentence on what the operators do. */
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
   * Carries the operation out, while faults and liars act. It may block, which takes only virtual
   * time in the simulator. Afterwards its node, or else every running node, must get new blocks. An
   * exception of your own code makes the verdict unknown.
   */
  void perform(Operator operator, Arguments arguments) throws Exception;
}

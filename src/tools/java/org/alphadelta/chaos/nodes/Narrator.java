package org.alphadelta.chaos.nodes;

import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.MissionFailed;

/**
 * Accompanies the operators of a real run. Each method does nothing by default. Those that follow
 * the scenario may block, and fail the present operation by throwing {@link MissionFailed}.
 */
public interface Narrator {
  Narrator SILENT = new Narrator() {};

  /** Returns whether the network outlives the run, so that its disks are not audited. */
  default boolean keepsNetwork() {
    return false;
  }

  /** Returns whether the run goes on although a property is violated. The history's thread asks. */
  default boolean continuesAfterViolation() {
    return false;
  }

  /** Is called when the homes exist, and no node has started. It may only type commands. */
  default void onHomesPrepared(Scene scene) {}

  /** Is called on the history's thread when its clock starts. It must not block. */
  default void onRunStarted(Scene scene) {}

  /**
   * Is called before an operation of a scenario. Before the first, all founders run both chains.
   */
  default void beforeOperation(OperationCall operation, Scene scene) {}

  /** Is called when a block holds the proposal of an upgrade, and nobody has voted. */
  default void onUpgradeSubmitted(
      OperationCall upgrade, Hash proposal, long activation, Scene scene) {}

  /** Is called after an operation has succeeded. */
  default void afterOperation(OperationCall operation, Scene scene) {}

  /** Is called when the run is over for any reason, while the nodes still run. */
  default void onRunEnding(Scene scene) {}

  /** Is called before the last event of a run that has finished. */
  default void onRunFinished(Scene scene) {}
}

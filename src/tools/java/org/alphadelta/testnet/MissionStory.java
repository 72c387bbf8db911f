package org.alphadelta.testnet;

import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.core.Hash;

/** What {@link Mission} says before each operation of one shipped scenario, and checks after it. */
interface MissionStory {
  void before(Operation operation);

  default void submitted(Operation upgrade, Hash proposal, long activation) {}

  void after(Operation operation);

  /** Runs after the last operation. */
  void audit();
}

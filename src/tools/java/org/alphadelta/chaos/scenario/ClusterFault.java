package org.alphadelta.chaos.scenario;

import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Labeled;

/**
 * What the operation {@code fail-over} can do to a clustered validator.
 * docs/tasks/chaos-campaigns.md describes each fault.
 */
public enum ClusterFault implements Labeled {
  KILL,
  PAUSE,
  DATABASE_CUT,
  PEERS_CUT,
  MACHINES_CUT,
  DATABASE_RESTART,
  DATABASE_RESTORE,
  FAILOVER,
  HOLDER_AND_PRIMARY,
  DISK_SNAPSHOT,
  STANDBY_LOST,
  TWO_PRIMARIES,
  POOLER,
  CLOCK,
  FULL_DISK,
  SECOND_START,
  MOVE,
  RESTART;

  /** Returns whether a scenario has this fault for a validator. */
  public boolean strikes(Scenario scenario, String node) {
    return scenario.life().stream()
        .anyMatch(one -> one.fault().equals(Optional.of(this)) && one.node().equals(node));
  }

  /** Returns whether the fault needs a mount or another program. */
  public boolean needsRealProcesses() {
    return Set.of(POOLER, CLOCK, FULL_DISK).contains(this);
  }

  @Override
  public String toString() {
    return label();
  }
}

package org.alphadelta.node.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Decides when this machine must replace its actor system in order to rejoin the Akka Cluster. Time
 * is counted in calls of {@link #recordPoll} (500 ms each), so a pause does not cause a timeout.
 */
final class MembershipHealth {
  /** How long the machines may form two Akka clusters before the losing one dissolves. */
  static final int POLLS_APART = 20;

  /** How long this machine may fail to join. Akka resolves a partition in less than half of it. */
  static final int POLLS_OUTSIDE = 60;

  /**
   * How long a machine that this actor system has heard may be silent. Akka drops all messages of a
   * member that it has downed, also if that member runs on and has not downed itself. From here,
   * that looks like a machine that has stopped, so both cost one new actor system.
   */
  static final int POLLS_SILENT = 60;

  /** The polls since each other machine was last heard. */
  private final Map<ListenAddress, Integer> silent = new HashMap<>();

  private int apart;
  private int outside;

  /** Advances time by one poll. {@code members} is empty unless this machine has joined them. */
  void recordPoll(JoinRule rule, Set<ListenAddress> members) {
    apart = !members.isEmpty() && rule.mustDissolve(members) ? apart + 1 : 0;
    outside = members.isEmpty() && !rule.otherMachines().isEmpty() ? outside + 1 : 0;
    silent.replaceAll((machine, polls) -> polls + 1);
    rule.otherMachines().forEach(machine -> silent.put(machine, 0));
  }

  boolean mustRejoin() {
    return apart >= POLLS_APART
        || outside >= POLLS_OUTSIDE
        || silent.values().stream().anyMatch(polls -> polls >= POLLS_SILENT);
  }
}

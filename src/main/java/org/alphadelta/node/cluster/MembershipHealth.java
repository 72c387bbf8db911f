package org.alphadelta.node.cluster;

import java.util.Set;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Decides when this machine must replace its actor system in order to rejoin the Akka Cluster. Time
 * is counted in calls of {@link #recordPoll} (500 ms each), so a pause does not cause a timeout.
 */
final class MembershipHealth {
  /** How long the machines may form two Akka clusters before the losing one dissolves. */
  static final int POLLS_APART = 20;

  /**
   * How long this machine may fail to join, or stay alone beside another cluster. Akka resolves a
   * partition in less than half of it.
   *
   * <p>Two machines that have downed each other hear each other no more. Both can then take
   * themselves for the winner of a tie, which only a new actor system ends.
   */
  static final int POLLS_OUTSIDE = 60;

  private int apart;
  private int outside;

  /** Advances time by one poll. {@code members} is empty unless this machine has joined them. */
  void recordPoll(JoinRule rule, Set<ListenAddress> members) {
    apart = !members.isEmpty() && rule.mustDissolve(members) ? apart + 1 : 0;
    boolean isOutside =
        members.isEmpty()
            ? rule.hasOtherMachines()
            : members.size() == 1 && rule.hasOtherJoinedMachines();
    outside = isOutside ? outside + 1 : 0;
  }

  boolean mustRejoin() {
    return apart >= POLLS_APART || outside >= POLLS_OUTSIDE;
  }
}

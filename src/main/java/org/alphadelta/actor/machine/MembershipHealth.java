package org.alphadelta.actor.machine;

import java.util.Set;
import org.alphadelta.wire.ListenAddress;

/**
 * Decides whether this machine is still a working member of the Akka Cluster that connects a
 * validator's machines. Thread-safe.
 *
 * <p>The only evidence of membership is a recent reply from the {@link SeatCoordinator}. Akka's
 * member list is not enough, because a machine that was removed while its process was paused may
 * never learn of the removal. Time is counted in calls of {@link #poll}, so a pause does not cause
 * a timeout.
 */
final class MembershipHealth {
  /**
   * This machine counts as a cluster member for this many polls (500 ms each) after a reply from
   * the {@link SeatCoordinator}.
   */
  static final int POLLS_FRESH = 6;

  /**
   * The number of consecutive polls (500 ms each) for which the validator's machines may be split
   * into two Akka clusters. After that, a machine in the losing cluster restarts its actor system
   * to join the other cluster.
   */
  static final int POLLS_APART = 20;

  /**
   * The number of polls (500 ms each) without a reply from the {@link SeatCoordinator} after which
   * this machine restarts its cluster actor system. This is twice the time that Akka needs to
   * resolve a network partition and start a new coordinator.
   */
  static final int POLLS_UNANSWERED = 60;

  private Set<ListenAddress> roster = Set.of();
  private int age = POLLS_FRESH;
  private int apart;
  private int unanswered;

  /**
   * Records that the {@link SeatCoordinator} has just replied, which shows that this machine is
   * still in the cluster. {@code machines} are the cluster members that the reply lists.
   */
  synchronized void heard(Set<ListenAddress> machines) {
    roster = Set.copyOf(machines);
    age = 0;
  }

  synchronized boolean isJoined() {
    return age < POLLS_FRESH;
  }

  /**
   * Advances time by one poll. Updates for how long the {@link SeatCoordinator} has been silent,
   * and for how long the database has shown a rival Akka cluster that this machine should join.
   */
  synchronized void poll(JoinRule rule) {
    age = Math.min(age + 1, POLLS_FRESH);
    boolean wasJoined = !roster.isEmpty();
    apart = wasJoined && rule.givesWay(isJoined() ? roster : Set.of()) ? apart + 1 : 0;
    unanswered = !isJoined() && rule.othersRun() ? unanswered + 1 : 0;
  }

  /**
   * Returns whether this machine has dropped out of its validator's Akka Cluster, and must start a
   * new actor system to rejoin.
   */
  synchronized boolean isLost() {
    return apart >= POLLS_APART || unanswered >= POLLS_UNANSWERED;
  }
}

package org.alphadelta.actor.machine;

import java.util.Set;
import org.alphadelta.wire.ListenAddress;

/**
 * Decides whether this machine's actor system is still a working cluster member. Thread-safe.
 *
 * <p>Only replies from the coordinator count. Akka's member list is not enough, because a machine
 * that was removed during a process pause may never learn of it. Time is counted in polls, so a
 * paused process does not time out.
 */
final class MembershipHealth {
  /** The number of polls for which a reply from the coordinator stays valid. */
  static final int POLLS_FRESH = 6;

  /**
   * The number of polls after which a machine that the database lists, but the coordinator does
   * not, is assumed to be in a separate cluster.
   */
  static final int POLLS_APART = 20;

  /**
   * The number of polls without a reply from the coordinator after which the actor system is
   * replaced. This is twice the time that the split-brain resolver and a new coordinator need.
   */
  static final int POLLS_UNANSWERED = 60;

  private Set<ListenAddress> roster = Set.of();
  private int age = POLLS_FRESH;
  private int apart;
  private int unanswered;

  /** Records the machines that the coordinator listed in its reply. */
  synchronized void heard(Set<ListenAddress> machines) {
    roster = Set.copyOf(machines);
    age = 0;
  }

  synchronized boolean isJoined() {
    return age < POLLS_FRESH;
  }

  /** Counts a poll of the database's machine list. */
  synchronized void poll(JoinRule rule) {
    age = Math.min(age + 1, POLLS_FRESH);
    boolean wasJoined = !roster.isEmpty();
    apart = wasJoined && rule.givesWay(isJoined() ? roster : Set.of()) ? apart + 1 : 0;
    unanswered = !isJoined() && rule.othersRun() ? unanswered + 1 : 0;
  }

  /** Returns whether the actor system must be replaced. */
  synchronized boolean isLost() {
    return apart >= POLLS_APART || unanswered >= POLLS_UNANSWERED;
  }
}

package org.alphadelta.actor.machine;

import java.util.Set;
import org.alphadelta.wire.ListenAddress;

/**
 * Whether one actor system of this machine is of any use. Only the coordinator's answers count.
 * Akka's list of members says too little: a machine that was removed during a pause may never learn
 * of it, and waits for a singleton that it has handed over. Time is counted in looks, so a pause is
 * none. Safe for many threads.
 */
final class MembershipHealth {
  /** A roster counts for so many looks. */
  static final int LOOKS_FRESH = 6;

  /** Every member has long been in the roster after so many. */
  static final int LOOKS_APART = 20;

  /** Twice what the resolver and the next coordinator need. */
  static final int LOOKS_UNANSWERED = 60;

  private Set<ListenAddress> roster = Set.of();
  private int age = LOOKS_FRESH;
  private int apart;
  private int unanswered;

  /** The coordinator has named these machines. */
  synchronized void heard(Set<ListenAddress> machines) {
    roster = Set.copyOf(machines);
    age = 0;
  }

  synchronized boolean isJoined() {
    return age < LOOKS_FRESH;
  }

  /** Counts one look at what the database says. */
  synchronized void look(JoinRule rule) {
    age = Math.min(age + 1, LOOKS_FRESH);
    boolean wasJoined = !roster.isEmpty();
    apart = wasJoined && rule.givesWay(isJoined() ? roster : Set.of()) ? apart + 1 : 0;
    unanswered = !isJoined() && rule.othersRun() ? unanswered + 1 : 0;
  }

  /** Whether another actor system has to take its place. */
  synchronized boolean isLost() {
    return apart >= LOOKS_APART || unanswered >= LOOKS_UNANSWERED;
  }
}

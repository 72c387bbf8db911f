package org.alphadelta.signer.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.alphadelta.signer.etcd.MemberStates;

/**
 * The last few inspections of etcd, and what follows from them. One slow answer means little, and a
 * slow member answers at once if nothing has been written just before. Not thread-safe.
 */
final class MemberHistory {
  private static final int KEPT = 5;

  /** So many slow answers among those kept make a member slow. */
  private static final int SLOW_ANSWERS = 2;

  /** A leader is slow after so many intervals in a row that had several slow calls. */
  private static final int SLOW_INTERVALS = 2;

  private static final Duration MOVE_INTERVAL = Duration.ofMinutes(1);

  private final Deque<MemberStates> inspections = new ArrayDeque<>();
  private long slowCalls;
  private int slowIntervals;
  private Optional<Long> lastMoveMillis = Optional.empty();

  /**
   * Adds an inspection, and returns it with each member's speed judged by the whole history.
   *
   * @param allSlowCalls how many of the signer's calls have been slow so far
   */
  MemberStates add(MemberStates found, long allSlowCalls) {
    boolean hasSameLeader =
        found.leader().isPresent()
            && !inspections.isEmpty()
            && inspections.getLast().leader().equals(found.leader());
    slowIntervals = hasSameLeader && allSlowCalls - slowCalls > 1 ? slowIntervals + 1 : 0;
    slowCalls = allSlowCalls;
    inspections.addLast(found);
    if (inspections.size() > KEPT) {
      inspections.removeFirst();
    }
    List<MemberStates.Member> judged = found.each().stream().map(this::judge).toList();
    return new MemberStates(judged, found.list(), found.usedBytes(), found.quotaBytes());
  }

  private MemberStates.Member judge(MemberStates.Member member) {
    if (!member.hasAnswered()) {
      return member;
    }
    long slowAnswers =
        inspections.stream()
            .flatMap(one -> one.each().stream())
            .filter(
                one -> one.name().equals(member.name()) && one.state() == MemberStates.State.SLOW)
            .count();
    return new MemberStates.Member(
        member.name(),
        slowAnswers >= SLOW_ANSWERS ? MemberStates.State.SLOW : MemberStates.State.WORKS,
        member.isLeader());
  }

  /** Returns whether the leader should be replaced now, and if so counts that as done. */
  boolean takeTurnToMoveLeader(long nowMillis) {
    if (slowIntervals < SLOW_INTERVALS
        || inspections.getLast().healthy() < 2
        || lastMoveMillis.filter(last -> nowMillis - last < MOVE_INTERVAL.toMillis()).isPresent()) {
      return false;
    }
    lastMoveMillis = Optional.of(nowMillis);
    return true;
  }
}

package org.alphadelta.node.health;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Member;
import org.alphadelta.protocol.consensus.signing.VoteGaps;

/**
 * Decides when this validator's missed heights, and the absences of other validators, are due for
 * the journal. A stretch is due when it ends, and at growing intervals while it lasts. Times are in
 * monotonic milliseconds.
 */
public final class DutyTracker {
  static final long FIRST_REPORT_MILLIS = 60_000;
  private static final long MAX_REPORT_MILLIS = 3_600_000;

  /** An absence is long if it reaches both of these limits. */
  private static final int ABSENT_HEIGHTS = 10;

  private static final long ABSENT_MILLIS = 10_000;

  /** An absence ends when this node has not taken part in more heights than this. */
  private static final int MAX_UNSEEN_HEIGHTS = 3;

  /**
   * A validator has no vote at {@code count} heights of a range, which include both ends.
   *
   * @param isOwn whether it is this node's validator. Another may have signed votes that did not
   *     arrive.
   */
  public record Stretch(
      ChainId chain, ValidatorId validator, boolean isOwn, long first, long last, long count) {
    Stretch plus(Stretch later) {
      return new Stretch(chain, validator, isOwn, first, later.last, count + later.count);
    }
  }

  /** A stretch that lasts. {@code count} of its heights, from {@code first}, are not reported. */
  private static final class Open {
    private final long sinceMillis;
    private long dueMillis;

    private long first;
    private long last;
    private long count;

    private boolean isLong;

    private Open(long nowMillis) {
      sinceMillis = nowMillis;
      dueMillis = nowMillis + FIRST_REPORT_MILLIS;
    }

    private boolean rescheduleReportIfDue(long nowMillis) {
      boolean isDue = nowMillis >= dueMillis;
      if (isDue) {
        dueMillis = nowMillis + Math.min(MAX_REPORT_MILLIS, 3 * (nowMillis - sinceMillis));
      }
      return isDue;
    }
  }

  private record Key(ChainId chain, ValidatorId validator) {}

  private final Predicate<PublicKey> own;
  private final Map<Key, Open> misses = new LinkedHashMap<>();
  private final Map<Key, Open> absences = new LinkedHashMap<>();
  private final Map<ChainId, Long> reported = new HashMap<>();

  private final List<Stretch> due = new ArrayList<>();

  public DutyTracker(Predicate<PublicKey> own) {
    this.own = own;
  }

  /** Takes heights without a vote, and keeps those at which the validator was a member. */
  public void onMissedHeights(
      ChainId chain, VoteGaps.Gap gap, CommitteeHistory committees, long nowMillis) {
    long first = Math.max(gap.first(), reported.getOrDefault(chain, 0L) + 1);
    for (long at = first; at <= gap.last(); ) {
      long last = Math.min(gap.last(), committees.nextChangeAfter(at - 1).orElse(gap.last()));
      Optional<ValidatorId> self = findOwnValidator(committees.at(at));
      boolean dutyEnds = !self.equals(findOwnValidator(committees.at(last + 1)));
      if (self.isPresent()) {
        Key key = new Key(chain, self.get());
        Open open = misses.computeIfAbsent(key, any -> new Open(nowMillis));
        open.first = first;
        open.last = last;
        open.count = last - first + 1;
        if (dutyEnds || (gap.isOver() && last == gap.last())) {
          queueOwnMissReport(key, open);
          misses.remove(key);
        }
      }
      at = last + 1;
      first = dutyEnds ? at : first;
    }
    if (gap.isOver()) {
      misses.keySet().removeIf(key -> key.chain().equals(chain));
    }
  }

  private Optional<ValidatorId> findOwnValidator(Committee committee) {
    return committee.keys().stream().filter(own).findFirst().map(committee::id);
  }

  private void queueOwnMissReport(Key key, Open open) {
    if (open.count > 0) {
      due.add(new Stretch(key.chain(), key.validator(), true, open.first, open.last, open.count));
      reported.put(key.chain(), open.last);
      open.count = 0;
    }
  }

  /**
   * Takes the members' votes at a height. Heights must increase. Silence counts only where this
   * node has itself voted, and has seen the votes of a quorum.
   */
  public void onVotes(
      ChainId chain,
      long height,
      Committee committee,
      Map<PublicKey, Boolean> voted,
      long nowMillis) {
    Set<PublicKey> voters = Maps.filterValues(voted, Boolean::booleanValue).keySet();
    for (Key key : List.copyOf(absences.keySet())) {
      Open open = Objects.requireNonNull(absences.get(key));
      if (key.chain().equals(chain)
          && (height - open.last > MAX_UNSEEN_HEIGHTS + 1
              || committee.key(key.validator()).map(voters::contains).orElse(true))) {
        queueAbsenceReportIfLong(key, open);
        absences.remove(key);
      }
    }
    if (voters.stream().noneMatch(own)
        || !Quorum.isConsensusQuorum(voters.size(), committee.size())) {
      return;
    }
    for (Member member : committee.members()) {
      if (!voted.getOrDefault(member.key(), true)) {
        Open open =
            absences.computeIfAbsent(new Key(chain, member.id()), any -> new Open(nowMillis));
        open.first = open.count == 0 ? height : open.first;
        open.last = height;
        open.count++;
        open.isLong |=
            open.count >= ABSENT_HEIGHTS && nowMillis - open.sinceMillis >= ABSENT_MILLIS;
      }
    }
  }

  private void queueAbsenceReportIfLong(Key key, Open open) {
    if (open.isLong && open.count > 0) {
      due.add(new Stretch(key.chain(), key.validator(), false, open.first, open.last, open.count));
      open.count = 0;
    }
  }

  /** Makes the stretches due that have lasted long enough. */
  public void queueDueReports(long nowMillis) {
    queueMatchingReports((key, open) -> open.rescheduleReportIfDue(nowMillis));
  }

  /** Ends the stretches of some chains, because the node stops or those chains end. */
  public void closeAndQueueOpenGaps(Predicate<ChainId> chains) {
    queueMatchingReports((key, open) -> chains.test(key.chain()));
    Stream.of(misses, absences)
        .forEach(all -> all.keySet().removeIf(key -> chains.test(key.chain())));
  }

  private void queueMatchingReports(BiPredicate<Key, Open> which) {
    misses.forEach(
        (key, open) -> {
          if (which.test(key, open)) {
            queueOwnMissReport(key, open);
          }
        });
    absences.forEach(
        (key, open) -> {
          if (which.test(key, open)) {
            queueAbsenceReportIfLong(key, open);
          }
        });
  }

  /** Removes and returns the stretches that are due. */
  public List<Stretch> takeQueuedReports() {
    List<Stretch> taken = List.copyOf(due);
    due.clear();
    return taken;
  }
}

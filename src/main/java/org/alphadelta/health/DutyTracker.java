package org.alphadelta.health;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.EnumMap;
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
import org.alphadelta.consensus.signing.VoteGaps;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Member;
import org.alphadelta.journal.MissCause;

/**
 * Decides when one term's missed heights, and the absences of other validators, are due for the
 * journal. A stretch is due when it ends, and at growing intervals while it lasts. Times are in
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

  /** Votes are judged some seconds late, but they were cast after an obstacle of this age. */
  private static final long OVERCOME_MILLIS = 12_000;

  /** After a start, so many heights may show votes that the previous run has signed. */
  private static final int MAX_INHERITED_VOTES = 2;

  public sealed interface Stretch {}

  /**
   * This validator has missed every height of a range.
   *
   * @param isFirst whether the term had not voted on the chain or its predecessors
   */
  public record Missed(
      ChainId chain,
      ValidatorId validator,
      long first,
      long last,
      Episode episode,
      boolean isFirst,
      long noticedMillis)
      implements Stretch {}

  /** This node has seen no vote of another validator at {@code count} heights of a range. */
  public record Absent(ChainId chain, ValidatorId validator, long first, long last, long count)
      implements Stretch {}

  /** A stretch that lasts. {@code count} of its heights, from {@code first}, are not reported. */
  private static final class Open {
    private final long sinceMillis;
    private long dueMillis;
    private long noticedMillis;
    private long first;
    private long last;
    private long count;
    private boolean isFirst;
    private boolean isLong;

    private Open(long nowMillis) {
      sinceMillis = nowMillis;
      dueMillis = nowMillis + FIRST_REPORT_MILLIS;
    }

    private boolean pollDue(long nowMillis) {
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

  /** The height of each chain when the signer was last seen to be unavailable. */
  private final Map<ChainId, Long> signerHeights = new HashMap<>();

  private final Map<ChainId, Long> votedHeights = new HashMap<>();
  private final List<Stretch> due = new ArrayList<>();

  /** By kind, because an outage may span an upgrade. */
  private final Map<ChainKind, Episode> episodes = new EnumMap<>(ChainKind.class);

  private final Map<MissCause, Long> observedMillis = new EnumMap<>(MissCause.class);

  public DutyTracker(Predicate<PublicKey> own) {
    this.own = own;
  }

  /** Returns the next term's tracker. Of a machine's troubles, only the database's carry over. */
  public DutyTracker next(Predicate<PublicKey> keys) {
    DutyTracker next = new DutyTracker(keys);
    episodes.forEach(
        (kind, last) ->
            next.episodes.put(
                kind,
                new Episode(last.find(MissCause.DATABASE).stream().toList(), last.untilMillis())));
    next.observedMillis.putAll(observedMillis);
    return next;
  }

  public void observe(ChainKind kind, Episode.Seen seen, long nowMillis) {
    expire(kind, nowMillis - seen.millis());
    observedMillis.put(seen.cause(), nowMillis);
    episodes.put(kind, episode(kind).with(seen, nowMillis));
  }

  /** Notes the stored height at which {@link MissCause#SIGNER} was observed. */
  public void signerUnavailable(ChainId chain, long height) {
    signerHeights.put(chain, height);
  }

  /** The node hears a quorum. An isolation whose stretch has ended explains no later miss. */
  public void connected(ChainKind kind) {
    if (!isMissing(kind) && episode(kind).isReported(MissCause.PEERS)) {
      episodes.put(kind, episode(kind).without(MissCause.PEERS));
    }
  }

  private Episode episode(ChainKind kind) {
    return episodes.getOrDefault(kind, Episode.NONE);
  }

  private void expire(ChainKind kind, long nowMillis) {
    if (nowMillis > episode(kind).untilMillis() && !isMissing(kind)) {
      episodes.remove(kind);
    }
  }

  private boolean isMissing(ChainKind kind) {
    return misses.keySet().stream().anyMatch(key -> key.chain().kind() == kind);
  }

  /** The node votes again, but other observations may keep its episode alive. */
  private void forgetOvercome(ChainKind kind, long nowMillis) {
    observedMillis.forEach(
        (cause, millis) -> {
          if (nowMillis - millis > OVERCOME_MILLIS && !isMissing(kind)) {
            episodes.computeIfPresent(kind, (any, episode) -> episode.without(cause));
          }
        });
  }

  /**
   * Takes heights without a vote, and keeps those at which the validator was a member.
   *
   * @param withheld the last height at which a raised watermark forbids signing, or 0
   */
  public void unvoted(
      ChainId chain, VoteGaps.Gap gap, CommitteeHistory committees, long withheld, long nowMillis) {
    expire(chain.kind(), nowMillis);
    long first = Math.max(gap.first(), reported.getOrDefault(chain, 0L) + 1);
    if (first > withheld) {
      episodes.put(chain.kind(), episode(chain.kind()).without(MissCause.WATERMARK));
    }
    // A vote after the height that was under way shows that the signer has come back.
    if (!gap.isFirst() && gap.first() - 1 > signerHeights.getOrDefault(chain, 0L) + 1) {
      episodes.put(chain.kind(), episode(chain.kind()).without(MissCause.SIGNER));
    }
    for (long at = first; at <= gap.last(); ) {
      long last = Math.min(gap.last(), committees.nextChangeAfter(at - 1).orElse(gap.last()));
      Optional<ValidatorId> self = selfIn(committees.at(at));
      boolean dutyEnds = !self.equals(selfIn(committees.at(last + 1)));
      if (self.isPresent()) {
        Key key = new Key(chain, self.get());
        Open open = misses.computeIfAbsent(key, any -> new Open(nowMillis));
        open.noticedMillis = open.count == 0 ? nowMillis : open.noticedMillis;
        open.first = first;
        open.last = last;
        open.count = last - first + 1;
        open.isFirst = gap.isFirst() && !hasVotedBefore(chain);
        if (dutyEnds || (gap.isOver() && last == gap.last())) {
          reportMiss(key, open);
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

  /**
   * The start of a term that has voted on the source chains explains no miss on their successors.
   */
  private boolean hasVotedBefore(ChainId chain) {
    return votedHeights.entrySet().stream()
        .anyMatch(
            one ->
                one.getKey().kind() == chain.kind()
                    && !one.getKey().equals(chain)
                    && one.getValue() > MAX_INHERITED_VOTES);
  }

  private Optional<ValidatorId> selfIn(Committee committee) {
    return committee.keys().stream().filter(own).findFirst().map(committee::id);
  }

  private void reportMiss(Key key, Open open) {
    if (open.count > 0) {
      Episode episode = episode(key.chain().kind());
      due.add(
          new Missed(
              key.chain(),
              key.validator(),
              open.first,
              open.last,
              episode,
              open.isFirst,
              open.noticedMillis));
      episodes.put(key.chain().kind(), episode.reported());
      reported.put(key.chain(), open.last);
      open.count = 0;
    }
  }

  /**
   * Takes the members' votes at a height. Heights must increase. Silence counts only where this
   * node has itself voted, and has seen the votes of a quorum.
   */
  public void votes(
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
        reportAbsence(key, open);
        absences.remove(key);
      }
    }
    if (voters.stream().noneMatch(own) || !Quorum.agreement(voters.size(), committee.size())) {
      return;
    }
    votedHeights.merge(chain, 1L, Long::sum);
    forgetOvercome(chain.kind(), nowMillis);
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

  private void reportAbsence(Key key, Open open) {
    if (open.isLong && open.count > 0) {
      due.add(new Absent(key.chain(), key.validator(), open.first, open.last, open.count));
      open.count = 0;
    }
  }

  /** Makes the stretches due that have lasted long enough. */
  public void tick(long nowMillis) {
    report((key, open) -> open.pollDue(nowMillis));
  }

  /** Ends the stretches of some chains, because the term or those chains end. */
  public void close(Predicate<ChainId> chains) {
    report((key, open) -> chains.test(key.chain()));
    Stream.of(misses, absences)
        .forEach(all -> all.keySet().removeIf(key -> chains.test(key.chain())));
  }

  private void report(BiPredicate<Key, Open> which) {
    misses.forEach(
        (key, open) -> {
          if (which.test(key, open)) {
            reportMiss(key, open);
          }
        });
    absences.forEach(
        (key, open) -> {
          if (which.test(key, open)) {
            reportAbsence(key, open);
          }
        });
  }

  /** Removes and returns the stretches that are due. */
  public List<Stretch> take() {
    List<Stretch> taken = List.copyOf(due);
    due.clear();
    return taken;
  }
}

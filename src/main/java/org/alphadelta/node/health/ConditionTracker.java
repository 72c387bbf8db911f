package org.alphadelta.node.health;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.PastCondition;
import org.alphadelta.node.runtime.RateLimiter;

/**
 * Decides when conditions start and end, and which of these changes are reported to the log and the
 * journal. It reads no clock, and is not thread-safe.
 *
 * <p>A condition starts once its cause has lasted for {@link ConditionCode#delayBeforeRaising}, and
 * ends once the cause has been gone for {@link ConditionCode#delayBeforeClearing}. Others can
 * switch some causes at will, so each code has an allowance of reports. Without allowance, a
 * condition is still active, but its start is reported late, or only counted if it ends first. Long
 * conditions have an allowance of their own, so that many brief ones cannot hide an outage.
 */
public final class ConditionTracker {
  /** The number of starts and changes of one code that may be reported at once. */
  static final int BURST = 20;

  /** The time in which a code's allowance grows by one report. */
  static final long REFILL_MILLIS = 5 * 60_000;

  /** A condition is long once it has lasted for this time. */
  static final long LONG_MILLIS = 10_000;

  /** A change to report. Each reported start is followed by exactly one reported end. */
  public sealed interface Change {
    Condition condition();

    /** Returns when the node observed the change, in milliseconds since 1970. */
    long atMillis();
  }

  /** {@code skipped} counts the earlier conditions of this code that were never reported. */
  public record Started(Condition condition, int skipped, long atMillis) implements Change {}

  /** The condition names a validator that it had not named before. */
  public record Changed(Condition condition, long atMillis) implements Change {}

  /** {@code condition} is the last state before the end. */
  public record Ended(Condition condition, long lastedMillis, long atMillis) implements Change {}

  private record Key(ConditionCode code, String subject) {}

  private record Allowance(ConditionCode code, boolean isLong) {}

  private static final class Episode {
    private final long seenMillis;
    private final long beganMillis;
    private final Set<PublicKey> named = new HashSet<>();
    private Condition condition;

    /** Present while the cause is gone. It counts unless the cause returns in time. */
    private Optional<Ended> end = Optional.empty();

    private boolean active;
    private boolean due;
    private boolean reported;

    private Episode(Condition first, long seenMillis, long ageMillis) {
      this.condition = first;
      this.seenMillis = seenMillis;
      this.beganMillis = seenMillis - ageMillis;
    }
  }

  private final Map<Key, Episode> episodes = new LinkedHashMap<>();
  private final RateLimiter<Allowance> limiter =
      new RateLimiter<>(Duration.ofMillis(REFILL_MILLIS), BURST);
  private final Multiset<ConditionCode> skipped = EnumMultiset.create(ConditionCode.class);

  /**
   * Evaluates the facts, and returns the changes to report.
   *
   * @param nowMillis a monotonic time, by which all durations are measured
   */
  public List<Change> evaluateAndListChanges(HealthSnapshot facts, long nowMillis) {
    Set<Key> found = new HashSet<>();
    for (Condition now :
        Iterables.concat(
            ConditionRules.evaluate(facts, this::isActive),
            ConditionRules.detectJournalOnlyConditions(facts))) {
      Key key = new Key(now.code(), now.subject());
      found.add(key);
      Episode episode =
          episodes.computeIfAbsent(
              key, first -> new Episode(now, nowMillis, facts.nowMillis() - now.sinceMillis()));
      episode.condition = now.withSinceMillis(episode.condition.sinceMillis());
      episode.end = Optional.empty();
      episode.active |=
          nowMillis - episode.seenMillis >= now.code().delayBeforeRaising().toMillis();
      episode.due |=
          nowMillis - episode.seenMillis >= now.code().delayBeforeJournaling().toMillis();
    }
    List<Change> changes = new ArrayList<>();
    for (Iterator<Map.Entry<Key, Episode>> all = episodes.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Key, Episode> next = all.next();
      Episode episode = next.getValue();
      if (found.contains(next.getKey())) {
        takeStartOrChangeIfDue(episode, nowMillis, facts.nowMillis()).ifPresent(changes::add);
        continue;
      }
      long age = nowMillis - episode.beganMillis;
      Ended end = episode.end.orElse(new Ended(episode.condition, age, facts.nowMillis()));
      episode.end = Optional.of(end);
      if (!episode.active
          || age - end.lastedMillis() >= end.condition().code().delayBeforeClearing().toMillis()) {
        all.remove();
        if (episode.reported) {
          changes.add(end);
        } else if (episode.due) {
          skipped.add(end.condition().code());
        }
      }
    }
    return changes;
  }

  /** Returns both the start and the end of a past condition, or neither if there are too many. */
  public List<Change> toRateLimitedStartAndEnd(PastCondition past, long nowMillis) {
    Condition condition = past.condition();
    if (!tryAcquireReportPermit(condition, past.lastedMillis(), nowMillis)) {
      skipped.add(condition.code());
      return List.of();
    }
    return List.of(
        buildStartAndResetSkipped(condition, condition.sinceMillis()),
        new Ended(condition, past.lastedMillis(), past.untilMillis()));
  }

  /**
   * Returns the conditions for the status, which have started and not ended, the most urgent first.
   */
  public List<Condition> active() {
    return episodes.values().stream()
        .filter(episode -> episode.active && episode.condition.code().isShownInStatus())
        .filter(episode -> !isSuperseded(episode))
        .map(episode -> episode.condition)
        .sorted(ConditionRules.ORDER)
        .toList();
  }

  /**
   * A condition that only waits for its end has an old sentence. That could contradict the newer
   * condition that has taken its place, as a lost margin would the stall that follows it.
   */
  private boolean isSuperseded(Episode old) {
    return old.end.isPresent()
        && episodes.values().stream()
            .filter(other -> other.active && other.end.isEmpty())
            .anyMatch(
                other -> InhibitionRules.canExplain(other.condition.code(), old.condition.code()));
  }

  private boolean isActive(ConditionCode code, String subject) {
    Episode episode = episodes.get(new Key(code, subject));
    return episode != null && episode.active;
  }

  private Optional<Change> takeStartOrChangeIfDue(
      Episode episode, long nowMillis, long wallMillis) {
    Condition condition = episode.condition;
    boolean isNews = !episode.reported || !episode.named.containsAll(condition.validators());
    if (!episode.due
        || !isNews
        || !tryAcquireReportPermit(condition, nowMillis - episode.beganMillis, nowMillis)) {
      return Optional.empty();
    }
    episode.named.addAll(condition.validators());
    if (episode.reported) {
      return Optional.of(new Changed(condition, wallMillis));
    }
    episode.reported = true;
    return Optional.of(buildStartAndResetSkipped(condition, wallMillis));
  }

  private Started buildStartAndResetSkipped(Condition condition, long wallMillis) {
    return new Started(condition, skipped.setCount(condition.code(), 0), wallMillis);
  }

  private boolean tryAcquireReportPermit(Condition condition, long lastedMillis, long nowMillis) {
    Allowance allowance = new Allowance(condition.code(), lastedMillis >= LONG_MILLIS);
    return limiter.tryAcquire(allowance, nowMillis);
  }
}

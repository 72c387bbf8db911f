package org.alphadelta.health;

import java.util.ArrayList;
import java.util.EnumMap;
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

/**
 * Decides when conditions start and end, and which of these changes are reported to the log and the
 * journal. It reads no clock, and is not thread-safe.
 *
 * <p>A condition starts once its cause has lasted for {@link ConditionCode#startsAfter}, and ends
 * once the cause has been gone for {@link ConditionCode#endsAfter}. Others can switch some causes
 * at will, so each code has an allowance of reports. Without allowance, a condition is still
 * active, but its start is reported late, or only counted if it ends first.
 */
public final class ConditionTracker {
  /** The number of starts and changes of one code that may be reported at once. */
  static final int BURST = 20;

  /** The time in which a code's allowance grows by one report. */
  static final long REFILL_MILLIS = 5 * 60_000;

  /** A change to report. Each reported start is followed by exactly one reported end. */
  public sealed interface Change {
    Condition condition();
  }

  /** {@code skipped} counts the earlier conditions of this code that were never reported. */
  public record Started(Condition condition, int skipped) implements Change {}

  /** The condition names a validator that it had not named before. */
  public record Changed(Condition condition) implements Change {}

  /** {@code condition} is the last state before the end. */
  public record Ended(Condition condition, long lastedMillis) implements Change {}

  private record Key(ConditionCode code, String subject) {}

  private static final class Episode {
    private final long seenMillis;
    private final long beganMillis;
    private final Set<PublicKey> named = new HashSet<>();
    private Condition condition;
    private Optional<Long> goneMillis = Optional.empty();
    private boolean active;
    private boolean reported;

    private Episode(Condition first, long seenMillis, long ageMillis) {
      this.condition = first;
      this.seenMillis = seenMillis;
      this.beganMillis = seenMillis - ageMillis;
    }
  }

  private static final class Allowance {
    /** The time at which the allowance is full again. */
    private long fullMillis = Long.MIN_VALUE;

    private int skipped;

    private boolean take(long nowMillis) {
      long next = Math.max(fullMillis, nowMillis) + REFILL_MILLIS;
      if (next - nowMillis > BURST * REFILL_MILLIS) {
        return false;
      }
      fullMillis = next;
      return true;
    }
  }

  private final Map<Key, Episode> episodes = new LinkedHashMap<>();
  private final Map<ConditionCode, Allowance> allowances = new EnumMap<>(ConditionCode.class);

  /**
   * Evaluates the facts, and returns the changes to report.
   *
   * @param nowMillis a monotonic time, by which all durations are measured
   */
  public List<Change> update(HealthSnapshot facts, long nowMillis) {
    Set<Key> found = new HashSet<>();
    for (Condition now : ConditionRules.evaluate(facts, this::isActive)) {
      Key key = new Key(now.code(), now.subject());
      found.add(key);
      Episode episode =
          episodes.computeIfAbsent(
              key, first -> new Episode(now, nowMillis, facts.nowMillis() - now.sinceMillis()));
      episode.condition = now.since(episode.condition.sinceMillis());
      episode.goneMillis = Optional.empty();
      episode.active |= nowMillis - episode.seenMillis >= now.code().startsAfter().toMillis();
    }
    List<Change> changes = new ArrayList<>();
    for (Iterator<Map.Entry<Key, Episode>> all = episodes.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Key, Episode> next = all.next();
      if (found.contains(next.getKey())) {
        news(next.getValue(), nowMillis).ifPresent(changes::add);
      } else if (isOver(next.getValue(), nowMillis)) {
        end(next.getValue()).ifPresent(changes::add);
        all.remove();
      }
    }
    return changes;
  }

  /** Returns the conditions that have started and not ended, the most urgent first. */
  public List<Condition> active() {
    return episodes.values().stream()
        .filter(episode -> episode.active)
        .map(episode -> episode.condition)
        .sorted(ConditionRules.ORDER)
        .toList();
  }

  private boolean isActive(ConditionCode code, String subject) {
    Episode episode = episodes.get(new Key(code, subject));
    return episode != null && episode.active;
  }

  private Optional<Change> news(Episode episode, long nowMillis) {
    Condition condition = episode.condition;
    boolean isNews = !episode.reported || !episode.named.containsAll(condition.validators());
    Allowance allowance = allowance(episode);
    if (!episode.active || !isNews || !allowance.take(nowMillis)) {
      return Optional.empty();
    }
    episode.named.addAll(condition.validators());
    if (episode.reported) {
      return Optional.of(new Changed(condition));
    }
    episode.reported = true;
    Started started = new Started(condition, allowance.skipped);
    allowance.skipped = 0;
    return Optional.of(started);
  }

  private static boolean isOver(Episode episode, long nowMillis) {
    long gone = episode.goneMillis.orElse(nowMillis);
    episode.goneMillis = Optional.of(gone);
    return !episode.active || nowMillis - gone >= episode.condition.code().endsAfter().toMillis();
  }

  private Optional<Change> end(Episode episode) {
    if (episode.active && !episode.reported) {
      allowance(episode).skipped++;
    }
    return episode
        .goneMillis
        .filter(any -> episode.reported)
        .map(gone -> new Ended(episode.condition, gone - episode.beganMillis));
  }

  private Allowance allowance(Episode episode) {
    return allowances.computeIfAbsent(episode.condition.code(), code -> new Allowance());
  }
}

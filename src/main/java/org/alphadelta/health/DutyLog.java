package org.alphadelta.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.DutyEvent.HeightsMissed;
import org.alphadelta.journal.DutyEvent.ValidatorAbsent;
import org.alphadelta.journal.MissCause;

/**
 * Turns one term's stretches into events. It adds what only the journal knows: how the time before
 * the term ended, and which heights are already recorded. Events that come too often are summed up,
 * for each chain, validator and cause, so that no validator can displace the events of another.
 */
public final class DutyLog {
  static final int MISS_BURST = 20;
  static final Duration MISS_INTERVAL = Duration.ofMinutes(5);
  static final int ABSENCE_BURST = 4;
  static final Duration ABSENCE_INTERVAL = Duration.ofHours(1);

  /** If more sums than this are limited at once, the interval for absences grows in proportion. */
  private static final int MAX_AT_FULL_RATE = 10;

  /** A node may stop voting this long before it journals its stop. */
  private static final long STOPPING_MILLIS = 2_000;

  /** The times of the previous run's start and last record, in milliseconds since 1970. */
  public record Run(long fromMillis, long untilMillis) {
    public static final Run NONE = new Run(0, 0);
  }

  /**
   * What preceded the term.
   *
   * @param cause why nothing was signed just before it
   * @param wasDeposed whether the previous holder kept the seat while it could not vote
   * @param conditions the codes of the conditions that still lasted when the previous term ended
   * @param recorded the last missed height that the journal has for each chain
   */
  public record Before(
      MissCause cause,
      String detail,
      boolean wasDeposed,
      List<String> conditions,
      Map<ChainId, Long> recorded) {}

  /**
   * When the term began.
   *
   * @param chainMillis that moment by the committee's clocks, in milliseconds since 1970
   * @param stored the heights that an earlier run of a single machine had stored, or that a standby
   *     stored while another machine held the seat
   */
  public record Start(long monotonicMillis, long chainMillis, Map<ChainId, Long> stored) {}

  private record Key(ChainId chain, ValidatorId validator, Optional<String> cause) {}

  private final Before before;
  private final Run lastRun;
  private final ToLongBiFunction<ChainId, Long> blockMillis;
  private final Map<Key, DutyEvent> sums = new LinkedHashMap<>();

  /** For each key, the monotonic time at which its whole burst is available again. */
  private final Map<Key, Long> restedMillis = new HashMap<>();

  /** Creates the log. {@code blockMillis} returns the time of a block, or 0 if it is not stored. */
  public DutyLog(Before before, Run lastRun, ToLongBiFunction<ChainId, Long> blockMillis) {
    this.before = before;
    this.lastRun = lastRun;
    this.blockMillis = blockMillis;
  }

  /** Returns the events to write now, which may include earlier sums. */
  public List<DutyEvent> add(List<DutyTracker.Stretch> stretches, Start start, long nowMillis) {
    restedMillis.values().removeIf(rested -> rested <= nowMillis);
    List<DutyEvent> events = new ArrayList<>();
    List.copyOf(sums.keySet()).forEach(key -> release(key, nowMillis).ifPresent(events::add));
    for (DutyTracker.Stretch stretch : stretches) {
      for (DutyEvent event : events(stretch, start)) {
        Key key =
            new Key(
                event.chain(),
                event.validator(),
                event instanceof HeightsMissed own ? Optional.of(own.cause()) : Optional.empty());
        sums.merge(key, event, DutyLog::sum);
        release(key, nowMillis).ifPresent(events::add);
      }
    }
    return events;
  }

  /** Returns the sums that still wait, because the term ends. */
  public List<DutyEvent> close() {
    List<DutyEvent> rest = List.copyOf(sums.values());
    sums.clear();
    return rest;
  }

  private Optional<DutyEvent> release(Key key, long nowMillis) {
    boolean isOwn = key.cause().isPresent();
    long interval =
        isOwn
            ? MISS_INTERVAL.toMillis()
            : ABSENCE_INTERVAL.toMillis() * (1 + restedMillis.size() / MAX_AT_FULL_RATE);
    long rested = restedMillis.getOrDefault(key, nowMillis) + interval;
    if (rested - nowMillis > interval * (isOwn ? MISS_BURST : ABSENCE_BURST)) {
      return Optional.empty();
    }
    restedMillis.put(key, rested);
    return Optional.ofNullable(sums.remove(key));
  }

  private static DutyEvent sum(DutyEvent a, DutyEvent b) {
    long missed = a.missed() + b.missed();
    return a instanceof HeightsMissed own && b instanceof HeightsMissed next
        ? new HeightsMissed(
            a.chain(),
            a.validator(),
            a.firstHeight(),
            b.lastHeight(),
            missed,
            a.firstBlockMillis(),
            b.lastBlockMillis(),
            own.cause(),
            own.detail().equals(next.detail()) ? own.detail() : "")
        : new ValidatorAbsent(
            a.chain(),
            a.validator(),
            a.firstHeight(),
            b.lastHeight(),
            missed,
            a.firstBlockMillis(),
            b.lastBlockMillis());
  }

  private List<DutyEvent> events(DutyTracker.Stretch stretch, Start start) {
    return switch (stretch) {
      case DutyTracker.Absent(
              ChainId chain,
              ValidatorId validator,
              long first,
              long last,
              long count) ->
          List.of(
              new ValidatorAbsent(
                  chain, validator, first, last, count, time(chain, first), time(chain, last)));
      case DutyTracker.Missed missed -> misses(missed, start);
    };
  }

  private List<DutyEvent> misses(DutyTracker.Missed missed, Start start) {
    List<DutyEvent> events = new ArrayList<>();
    long first = Math.max(missed.first(), before.recorded().getOrDefault(missed.chain(), 0L) + 1);
    long stored = Math.min(missed.last(), start.stored().getOrDefault(missed.chain(), 0L));
    // These blocks were not missed for want of a process or a holder. A snapshot brings none.
    if (first <= stored
        && !before.wasDeposed()
        && missed.episode().find(MissCause.DATABASE).isEmpty()
        && time(missed.chain(), first) > 0) {
      boolean lackedSigner =
          Stream.of(ConditionCode.SIGNER_AWAY, ConditionCode.SIGNER_REFUSES)
              .anyMatch(code -> before.conditions().contains(code.label()));
      String detail =
          (before.cause() == MissCause.NO_SEAT
                  ? "another machine held the seat, until " + before.detail()
                  : "an earlier run stored these blocks")
              + conditions();
      events.add(
          event(
              missed,
              first,
              stored,
              new Episode.Seen(lackedSigner ? MissCause.SIGNER : MissCause.UNKNOWN, detail, 0)));
      first = stored + 1;
    }
    long outlived = outlived(missed, first, start);
    if (first <= outlived) {
      String detail = "the previous run had not ended, but lacked these blocks" + conditions();
      events.add(event(missed, first, outlived, new Episode.Seen(MissCause.UNKNOWN, detail, 0)));
      first = outlived + 1;
    }
    if (first <= missed.last()) {
      Episode episode = withStart(missed, time(missed.chain(), first), start);
      events.add(event(missed, first, missed.last(), episode.verdict(missed.last() - first + 1)));
    }
    return events;
  }

  /**
   * Returns the last height that passed while the previous run was cut off or on other chains, or
   * 0.
   */
  private long outlived(DutyTracker.Missed missed, long first, Start start) {
    if (before.cause() != MissCause.DOWN
        || !missed.isFirst()
        || first > missed.last()
        || lastRun.untilMillis() > start.chainMillis()) {
      return 0;
    }
    long began = time(missed.chain(), first);
    if (began <= lastRun.fromMillis() || began + STOPPING_MILLIS > lastRun.untilMillis()) {
      return 0;
    }
    long low = first;
    long high = missed.last();
    while (low < high) {
      long middle = high - (high - low) / 2;
      long millis = time(missed.chain(), middle);
      if (millis > 0 && millis <= lastRun.untilMillis()) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Adds the time before the term to the episode of a stretch that began then. */
  private Episode withStart(DutyTracker.Missed missed, long firstBlockMillis, Start start) {
    Episode episode = missed.episode();
    long millis =
        firstBlockMillis == 0
            ? DutyTracker.FIRST_REPORT_MILLIS / 2 // a pruned block: unless an obstacle lasts
            : start.chainMillis() + Episode.AFTERMATH_MILLIS - firstBlockMillis;
    boolean isEarly = missed.noticedMillis() - start.monotonicMillis() < Episode.AFTERMATH_MILLIS;
    if (!missed.isFirst()
        || (millis <= 0 && !isEarly)
        || episode.find(MissCause.WATERMARK).isPresent()) {
      return episode;
    }
    long weight = Math.max(Episode.AFTERMATH_MILLIS, millis);
    return episode.with(
        episode
            .find(MissCause.DATABASE)
            .map(trouble -> new Episode.Seen(trouble.cause(), trouble.detail(), weight))
            .orElse(new Episode.Seen(before.cause(), before.detail() + conditions(), weight)),
        start.monotonicMillis());
  }

  private String conditions() {
    return before.conditions().isEmpty()
        ? ""
        : "; last conditions: " + String.join(", ", before.conditions());
  }

  private DutyEvent event(DutyTracker.Missed of, long first, long last, Episode.Seen why) {
    return new HeightsMissed(
        of.chain(),
        of.validator(),
        first,
        last,
        last - first + 1,
        time(of.chain(), first),
        time(of.chain(), last),
        why.cause().label(),
        why.detail());
  }

  private long time(ChainId chain, long height) {
    return blockMillis.applyAsLong(chain, height);
  }
}

package org.alphadelta.node.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongBiFunction;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.DutyEvent.HeightsMissed;
import org.alphadelta.journal.DutyEvent.ValidatorAbsent;
import org.alphadelta.node.health.DutyTracker.Stretch;
import org.alphadelta.node.runtime.RateLimiter;

/**
 * Turns stretches into events, without the heights that the journal already has. Stretches that
 * come too often are summed up, for each chain and validator, so that no validator can displace the
 * events of another.
 */
public final class DutyLog {
  static final int MISS_BURST = 20;
  static final Duration MISS_INTERVAL = Duration.ofMinutes(5);
  static final int ABSENCE_BURST = 4;
  static final Duration ABSENCE_INTERVAL = Duration.ofHours(1);

  /** If more sums than this are limited at once, the interval for absences grows in proportion. */
  private static final int MAX_AT_FULL_RATE = 10;

  /**
   * Longer stretches have their own allowance, so that no outage disappears in a sum of late votes.
   */
  private static final int MAX_BRIEF_HEIGHTS = 3;

  private record Key(ChainId chain, ValidatorId validator, boolean isOwn, boolean isBrief) {}

  private final Map<ChainId, Long> recorded;
  private final ToLongBiFunction<ChainId, Long> blockMillis;
  private final Map<Key, Stretch> sums = new LinkedHashMap<>();

  private final RateLimiter<Key> misses = new RateLimiter<>(MISS_INTERVAL, MISS_BURST);
  private final RateLimiter<Key> absences = new RateLimiter<>(ABSENCE_INTERVAL, ABSENCE_BURST);

  /**
   * Creates the log.
   *
   * @param recorded the last missed height that the journal has for each chain
   * @param blockMillis returns the time of a block, or 0 if it is not stored
   */
  public DutyLog(Map<ChainId, Long> recorded, ToLongBiFunction<ChainId, Long> blockMillis) {
    this.recorded = recorded;
    this.blockMillis = blockMillis;
  }

  /** Returns the events to write now, which may include earlier sums. */
  public List<DutyEvent> addAndTakeDueEvents(List<Stretch> stretches, long nowMillis) {
    misses.forgetIdle(nowMillis);
    absences.forgetIdle(nowMillis);
    List<DutyEvent> events = new ArrayList<>();
    List.copyOf(sums.keySet())
        .forEach(key -> takeEventUnlessRateLimited(key, nowMillis).ifPresent(events::add));
    for (Stretch found : stretches) {
      Stretch stretch = found.isOwn() ? withoutRecordedHeights(found) : found;
      if (stretch.count() > 0) {
        Key key =
            new Key(
                stretch.chain(),
                stretch.validator(),
                stretch.isOwn(),
                stretch.count() <= MAX_BRIEF_HEIGHTS);
        sums.merge(key, stretch, Stretch::plus);
        takeEventUnlessRateLimited(key, nowMillis).ifPresent(events::add);
      }
    }
    return events;
  }

  /** Returns the sums that still wait, because the node stops. */
  public List<DutyEvent> drain() {
    List<DutyEvent> rest = sums.values().stream().map(this::toEvent).toList();
    sums.clear();
    return rest;
  }

  /** The signing state shows a stretch again if the previous run ended before it did. */
  private Stretch withoutRecordedHeights(Stretch own) {
    long first = Math.max(own.first(), recorded.getOrDefault(own.chain(), 0L) + 1);
    return new Stretch(
        own.chain(), own.validator(), true, first, own.last(), own.last() - first + 1);
  }

  private Optional<DutyEvent> takeEventUnlessRateLimited(Key key, long nowMillis) {
    int slowdown = 1 + (misses.keyCount() + absences.keyCount()) / MAX_AT_FULL_RATE;
    boolean isAllowed =
        key.isOwn()
            ? misses.tryAcquire(key, nowMillis)
            : absences.tryAcquire(key, nowMillis, slowdown);
    if (!isAllowed) {
      return Optional.empty();
    }
    return Optional.ofNullable(sums.remove(key)).map(this::toEvent);
  }

  private DutyEvent toEvent(Stretch of) {
    long firstMillis = blockMillis.applyAsLong(of.chain(), of.first());
    long lastMillis = blockMillis.applyAsLong(of.chain(), of.last());
    return of.isOwn()
        ? new HeightsMissed(
            of.chain(),
            of.validator(),
            of.first(),
            of.last(),
            of.count(),
            firstMillis,
            lastMillis,
            Optional.empty(),
            Optional.empty())
        : new ValidatorAbsent(
            of.chain(), of.validator(), of.first(), of.last(), of.count(), firstMillis, lastMillis);
  }
}

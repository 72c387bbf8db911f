package org.alphadelta.node.runtime;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.alphadelta.core.Durations;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.PastCondition;

/**
 * Finds the periods in which this process did not run, by comparing three clocks. Not thread-safe.
 *
 * <pre>
 *                     monotonic   uptime   wall
 * frozen process      runs        runs     runs
 * suspended machine   stops       runs     runs
 * clock is set        -           -        jumps
 * </pre>
 *
 * <p>The uptime comes from a file, which may be slow or wrong in a container. So it is read only
 * when the wall clock has run ahead, and believed only as far as the wall clock agrees.
 *
 * <p>A period is dated at the last check before it, so it may have begun up to a second later.
 */
final class PauseDetector {
  /** Checks are a second apart, so this leaves another second for a busy machine. */
  private static final long MIN_MILLIS = 2_000;

  /** A busy machine does not move one clock against another, so this limit can be lower. */
  private static final long MIN_SUSPENSION_MILLIS = 500;

  /** A reading of the clocks that takes longer was itself interrupted, and is repeated. */
  private static final long MAX_READING_MILLIS = 200;

  private static final int MAX_READINGS = 5;

  private record Reading(long monotonicMillis, long wallMillis) {}

  private final MonotonicClock monotonic;
  private final Supplier<OptionalLong> uptimeMillis;
  private final InstantSource wall;
  private Reading last;

  /** How far the uptime was ahead of the monotonic clock when it was last read. */
  private OptionalLong leadMillis;

  private OptionalLong thawedMillis = OptionalLong.empty();

  PauseDetector(MonotonicClock monotonic, Supplier<OptionalLong> uptimeMillis, InstantSource wall) {
    this.monotonic = monotonic;
    this.uptimeMillis = uptimeMillis;
    this.wall = wall;
    this.leadMillis = readUptimeLead();
    this.last = readClocks();
  }

  /** Returns what has happened since the last check. Call this at least once a second. */
  List<PastCondition> detectPauses() {
    Reading now = readClocks();
    long awake = now.monotonicMillis() - last.monotonicMillis();
    long ahead = now.wallMillis() - last.wallMillis() - awake;
    long elapsed = awake + (ahead >= MIN_SUSPENSION_MILLIS && confirmSuspension(ahead) ? ahead : 0);
    long jump = now.wallMillis() - last.wallMillis() - elapsed;
    List<PastCondition> found = new ArrayList<>();
    if (awake >= MIN_MILLIS) {
      thawedMillis = OptionalLong.of(now.monotonicMillis());
      found.add(
          conditionSinceLastCheck(
              ConditionCode.NODE_PAUSED, "the process did not run", awake, now));
    }
    if (elapsed - awake >= MIN_SUSPENSION_MILLIS) {
      found.add(
          conditionSinceLastCheck(
              ConditionCode.NODE_SUSPENDED, "the machine was suspended", elapsed, now));
    }
    if (Math.abs(jump) >= MIN_MILLIS) {
      String size = Durations.format(1_000 * Math.round(Math.abs(jump) / 1e3));
      String sentence = "the clock jumped " + size + (jump > 0 ? " forwards" : " backwards");
      found.add(conditionSinceLastCheck(ConditionCode.CLOCK_JUMPED, sentence, 0, now));
    }
    last = now;
    return found;
  }

  /** Returns whether a check has found a pause within this time. */
  boolean hasResumedWithin(Duration time) {
    return thawedMillis.isPresent()
        && monotonic.millis() - thawedMillis.getAsLong() < time.toMillis();
  }

  private boolean confirmSuspension(long millis) {
    OptionalLong before = leadMillis;
    leadMillis = readUptimeLead();
    if (before.isEmpty() || leadMillis.isEmpty()) {
      return false;
    }
    long gained = leadMillis.getAsLong() - before.getAsLong();
    return gained >= millis / 2 && Math.abs(gained - millis) < MIN_MILLIS;
  }

  private OptionalLong readUptimeLead() {
    return uptimeMillis.get().stream().map(uptime -> uptime - monotonic.millis()).findFirst();
  }

  private Reading readClocks() {
    Reading reading;
    int attempts = 0;
    do {
      long wallMillis = wall.millis(); // first, so that its next value shows any interruption
      reading = new Reading(monotonic.millis(), wallMillis);
    } while (Math.abs(wall.millis() - reading.wallMillis()) > MAX_READING_MILLIS
        && ++attempts < MAX_READINGS);
    return reading;
  }

  private PastCondition conditionSinceLastCheck(
      ConditionCode code, String sentence, long lastedMillis, Reading now) {
    return new PastCondition(
        Condition.of(code, Condition.NODE, last.wallMillis(), sentence),
        lastedMillis,
        now.wallMillis());
  }
}

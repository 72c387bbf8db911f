package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.Json.Numeric;

/**
 * The result of measuring a network under one kind of flood. The safety checks are kept apart from
 * the block-rate checks, because unrelated load on the machine can lower the block rate.
 *
 * @param victims the number of attacked nodes
 * @param handled the number of messages or connections that the attacked nodes handled
 * @param residentMib the highest resident memory of any attacked node
 * @param joinerSeconds the time that a new node needed to download and verify the genesis
 * @param statusMillis the slowest response to {@code /readyz} or {@code adn status}
 * @param problems the failed safety checks. The constructor adds an entry for each figure that is
 *     outside its limit.
 */
public record FloodVerdict(
    FloodKind kind,
    int victims,
    double floodedSeconds,
    long handled,
    Pace pace,
    long residentMib,
    double joinerSeconds,
    long statusMillis,
    List<String> problems) {
  static final double MIN_DURING = 0.5;
  static final double MIN_AFTER = 0.9;
  static final long MAX_MIB = 400;
  static final double MAX_JOINER_SECONDS = 30;
  static final long MAX_STATUS_MILLIS = 5_000;

  /**
   * The block rates before, during and after one flood, in blocks per second on Alpha and Delta
   * together.
   *
   * @param initial the rate just after the test network started, before any flood
   * @param before the rate in the quiet periods that precede this flood's attacks
   */
  public record Pace(double initial, double before, double during, double after) {
    /** Returns one error line for each block rate that is below its required minimum. */
    public List<String> misses() {
      List<String> misses = new ArrayList<>();
      compare(misses, "before", before, MIN_DURING * initial);
      compare(misses, "during", during, MIN_DURING * before);
      compare(misses, "after", after, MIN_AFTER * before);
      return misses;
    }

    private static void compare(List<String> misses, String name, double found, double least) {
      expect(misses, found >= least, name, found, "at least " + hundredths(least) + " blocks/s");
    }
  }

  public FloodVerdict {
    List<String> all = new ArrayList<>(problems);
    double least = kind.leastPerSecond() * floodedSeconds * victims / FloodNetwork.REAL_VICTIMS;
    expect(all, handled >= least, "handled", handled, "at least " + Math.round(least));
    expect(all, pace.before() > 0, "before", pace.before(), "more than 0 blocks/s");
    expect(all, pace.during() > 0, "during", pace.during(), "more than 0 blocks/s");
    expect(all, pace.after() > 0, "after", pace.after(), "more than 0 blocks/s");
    boolean fits = residentMib > 0 && residentMib < MAX_MIB;
    expect(all, fits, "resident_mb", residentMib, "less than " + MAX_MIB);
    boolean joined = joinerSeconds < MAX_JOINER_SECONDS;
    expect(all, joined, "joiner_seconds", joinerSeconds, "less than " + MAX_JOINER_SECONDS);
    boolean answered = statusMillis < MAX_STATUS_MILLIS;
    expect(all, answered, "status_ms", statusMillis, "less than " + MAX_STATUS_MILLIS);
    problems = List.copyOf(all);
  }

  private static void expect(
      List<String> problems, boolean holds, String name, Number found, String expected) {
    if (!holds) {
      problems.add(name + ": found " + found + ", expected " + expected);
    }
  }

  boolean ok(boolean paceRequired) {
    return problems.isEmpty() && (!paceRequired || pace.misses().isEmpty());
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%-26s %-6s %8d handled; blocks/s %5.1f before, %5.1f during, %5.1f after;"
            + " %3d MiB; joined in %4.1f s; status in %d ms",
        kind,
        ok(true) ? "passed" : ok(false) ? "slow" : "FAILED",
        handled,
        pace.before(),
        pace.during(),
        pace.after(),
        residentMib,
        joinerSeconds,
        statusMillis);
  }

  /** Returns the JSON report, with one entry per flood. */
  static String json(List<FloodVerdict> verdicts, boolean paceRequired) {
    return Json.write(Map.of("kinds", Json.list(verdicts, v -> v.report(paceRequired)))).utf8();
  }

  private record Report(
      FloodKind kind,
      boolean ok,
      @Numeric long handled,
      double before,
      double during,
      double after,
      @Numeric long residentMb,
      double joinerSeconds,
      @Numeric long statusMs,
      boolean paceOk) {}

  private Report report(boolean paceRequired) {
    return new Report(
        kind,
        ok(paceRequired),
        handled,
        hundredths(pace.before()),
        hundredths(pace.during()),
        hundredths(pace.after()),
        residentMib,
        hundredths(joinerSeconds),
        statusMillis,
        pace.misses().isEmpty());
  }

  private static double hundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }
}

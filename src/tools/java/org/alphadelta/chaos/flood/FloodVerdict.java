package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Json.Numeric;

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
    public List<String> describeShortfalls() {
      List<String> misses = new ArrayList<>();
      addProblemIfBelow(misses, "before", before, MIN_DURING * initial);
      addProblemIfBelow(misses, "during", during, MIN_DURING * before);
      addProblemIfBelow(misses, "after", after, MIN_AFTER * before);
      return misses;
    }

    private static void addProblemIfBelow(
        List<String> misses, String name, double found, double least) {
      addProblemUnless(
          misses,
          found >= least,
          name,
          found,
          "at least " + roundToHundredths(least) + " blocks/s");
    }
  }

  public FloodVerdict {
    List<String> all = new ArrayList<>(problems);
    double least =
        kind.load().minHandledPerSecond() * floodedSeconds * victims / FloodNetwork.REAL_VICTIMS;
    addProblemUnless(all, handled >= least, "handled", handled, "at least " + Math.round(least));
    addProblemUnless(all, pace.before() > 0, "before", pace.before(), "more than 0 blocks/s");
    addProblemUnless(all, pace.during() > 0, "during", pace.during(), "more than 0 blocks/s");
    addProblemUnless(all, pace.after() > 0, "after", pace.after(), "more than 0 blocks/s");
    boolean fits = residentMib > 0 && residentMib < MAX_MIB;
    addProblemUnless(all, fits, "resident_mb", residentMib, "less than " + MAX_MIB);
    boolean joined = joinerSeconds < MAX_JOINER_SECONDS;
    addProblemUnless(
        all, joined, "joiner_seconds", joinerSeconds, "less than " + MAX_JOINER_SECONDS);
    boolean answered = statusMillis < MAX_STATUS_MILLIS;
    addProblemUnless(all, answered, "status_ms", statusMillis, "less than " + MAX_STATUS_MILLIS);
    problems = List.copyOf(all);
  }

  private static void addProblemUnless(
      List<String> problems, boolean holds, String name, Number found, String expected) {
    if (!holds) {
      problems.add(name + ": found " + found + ", expected " + expected);
    }
  }

  boolean hasPassed(boolean paceRequired) {
    return problems.isEmpty() && (!paceRequired || pace.describeShortfalls().isEmpty());
  }

  String formatLine() {
    return String.format(
        Locale.ROOT,
        "%-26s %-6s %8d handled; blocks/s %5.1f before, %5.1f during, %5.1f after;"
            + " %3d MiB; joined in %4.1f s; status in %d ms",
        kind,
        hasPassed(true) ? "passed" : hasPassed(false) ? "slow" : "FAILED",
        handled,
        pace.before(),
        pace.during(),
        pace.after(),
        residentMib,
        joinerSeconds,
        statusMillis);
  }

  /** Returns the JSON report, with one entry per flood. */
  static String toJson(List<FloodVerdict> verdicts, boolean paceRequired) {
    return Json.write(Map.of("kinds", Json.mapList(verdicts, v -> v.toReport(paceRequired))))
        .utf8();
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

  private Report toReport(boolean paceRequired) {
    return new Report(
        kind,
        hasPassed(paceRequired),
        handled,
        roundToHundredths(pace.before()),
        roundToHundredths(pace.during()),
        roundToHundredths(pace.after()),
        residentMib,
        roundToHundredths(joinerSeconds),
        statusMillis,
        pace.describeShortfalls().isEmpty());
  }

  private static double roundToHundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }
}

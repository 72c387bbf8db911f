package org.alphadelta.chaos.flood;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Effect of one kind of flood: what the victims handled of it, blocks of both chains per second
 * before, during and after, the largest resident memory of a victim, the time in which a joiner
 * verified the genesis and the longest time until a victim answered about its state. {@code
 * problems} are what else went wrong.
 */
public record FloodVerdict(
    FloodKind kind,
    double floodedSeconds,
    long handled,
    double before,
    double during,
    double after,
    long residentMib,
    double joinerSeconds,
    long statusMillis,
    List<String> problems) {
  static final double LEAST_DURING = 0.5;
  static final double LEAST_AFTER = 0.9;
  static final long MOST_MIB = 400;
  static final double MOST_JOINER_SECONDS = 30;
  static final long MOST_STATUS_MILLIS = 5_000;

  public FloodVerdict {
    List<String> all = new ArrayList<>(problems);
    double least = kind.leastPerSecond() * floodedSeconds;
    expect(all, handled >= least, "handled", handled, "at least " + Math.round(least));
    expect(all, before > 0, "before", before, "blocks");
    expect(all, during >= LEAST_DURING * before, "during", during, LEAST_DURING + " of " + before);
    expect(all, after >= LEAST_AFTER * before, "after", after, LEAST_AFTER + " of " + before);
    expect(
        all,
        residentMib > 0 && residentMib < MOST_MIB,
        "resident_mb",
        residentMib,
        "less than " + MOST_MIB);
    expect(
        all,
        joinerSeconds < MOST_JOINER_SECONDS,
        "joiner_seconds",
        joinerSeconds,
        "less than " + MOST_JOINER_SECONDS);
    expect(
        all,
        statusMillis < MOST_STATUS_MILLIS,
        "status_ms",
        statusMillis,
        "less than " + MOST_STATUS_MILLIS);
    problems = List.copyOf(all);
  }

  private static void expect(
      List<String> problems, boolean holds, String name, Number found, String expected) {
    if (!holds) {
      problems.add(name + ": found " + found + ", expected " + expected);
    }
  }

  boolean ok() {
    return problems.isEmpty();
  }

  public ObjectNode json() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("kind", kind.toString())
        .put("ok", ok())
        .put("handled", handled)
        .put("before", hundredths(before))
        .put("during", hundredths(during))
        .put("after", hundredths(after))
        .put("resident_mb", residentMib)
        .put("joiner_seconds", hundredths(joinerSeconds))
        .put("status_ms", statusMillis);
  }

  /** All verdicts as one document. */
  static ObjectNode json(List<FloodVerdict> verdicts) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    verdicts.forEach(verdict -> json.withArray("kinds").add(verdict.json()));
    return json;
  }

  private static double hundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }
}

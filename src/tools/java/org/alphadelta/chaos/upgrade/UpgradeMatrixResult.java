package org.alphadelta.chaos.upgrade;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Result of a run of {@link UpgradeMatrix}. */
final class UpgradeMatrixResult {
  private final int available;
  private final Map<String, Integer> byKind = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int cases;
  private int blocked;
  private double seconds;
  private double slowestSeconds;

  /**
   * Creates an empty result. {@code available} is the total number of fault tests from which a run
   * can choose.
   */
  UpgradeMatrixResult(int available) {
    this.available = available;
  }

  synchronized void add(UpgradeCase one, UpgradeTrial.Outcome outcome) {
    cases++;
    slowestSeconds = Math.max(slowestSeconds, outcome.seconds());
    byKind.merge(one.fault().label(), 1, Integer::sum);
    if (outcome.blocked()) {
      blocked++;
    }
    outcome.problem().ifPresent(failures::add);
  }

  void ended(double after) {
    seconds = after;
  }

  boolean ok() {
    return cases > 0 && failures.isEmpty();
  }

  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("available", available);
    json.put("cases", cases);
    json.put("ok", cases - failures.size());
    json.put("blocked", blocked);
    ObjectNode kinds = json.putObject("by_kind");
    byKind.forEach(kinds::put);
    json.put("seconds", Math.round(seconds));
    json.put("slowest_case_seconds", Math.round(slowestSeconds));
    failures.forEach(json.putArray("failures")::add);
    return json;
  }

  @Override
  public String toString() {
    return cases
        + " of "
        + available
        + " cases in "
        + Math.round(seconds)
        + " s, "
        + blocked
        + " temporarily blocked, "
        + failures.size()
        + " failed";
  }
}

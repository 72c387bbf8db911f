package org.alphadelta.chaos.upgrade;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.chaos.upgrade.UpgradeTrial.Outcome;

/**
 * The result of a run of {@link UpgradeMatrix}.
 *
 * @param available the total number of fault tests from which a run can choose
 */
record UpgradeMatrixResult(
    int available,
    int cases,
    int ok,
    int blocked,
    Map<String, Integer> byKind,
    @Numeric long seconds,
    @Numeric long slowestCaseSeconds,
    List<String> failures) {
  static UpgradeMatrixResult of(int available, Map<UpgradeCase, Outcome> outcomes, double seconds) {
    Map<String, Integer> byKind = new TreeMap<>();
    outcomes.keySet().forEach(one -> byKind.merge(one.fault().label(), 1, Integer::sum));
    Collection<Outcome> all = outcomes.values();
    List<String> failures = all.stream().flatMap(one -> one.problem().stream()).toList();
    return new UpgradeMatrixResult(
        available,
        all.size(),
        all.size() - failures.size(),
        (int) all.stream().filter(Outcome::blocked).count(),
        byKind,
        Math.round(seconds),
        Math.round(all.stream().mapToDouble(Outcome::seconds).max().orElse(0)),
        failures);
  }

  boolean passed() {
    return cases > 0 && failures.isEmpty();
  }

  @Override
  public String toString() {
    return "%s of %s cases in %s s, %s temporarily blocked, %s failed"
        .formatted(cases, available, seconds, blocked, failures.size());
  }
}

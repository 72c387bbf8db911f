package org.alphadelta.bench;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.Comparator.comparingInt;

import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;

/**
 * Compares the pause until the first new Alpha block for the fewest and the most inherited
 * accounts. The target is set for a thousand and a million.
 *
 * @param extraMillis how much longer the pause was with the most accounts; may be negative
 */
record PauseTarget(
    int fewestAccounts,
    int mostAccounts,
    @Numeric long extraMillis,
    @Numeric long allowedMillis,
    boolean met) {
  private static final long ALLOWED_MILLIS = 3_000;

  /** Returns empty unless the scenario with all validators ran with several numbers of accounts. */
  static Optional<PauseTarget> of(List<UpgradeTimes> measured) {
    List<UpgradeTimes> runs =
        measured.stream()
            .filter(times -> times.situation() == UpgradeScenario.ALL_PRESENT)
            .sorted(comparingInt(UpgradeTimes::accounts))
            .toList();
    if (runs.size() < 2) {
      return Optional.empty();
    }
    UpgradeTimes fewest = runs.getFirst();
    UpgradeTimes most = runs.getLast();
    long extra = most.toFirstAlphaBlockMillis() - fewest.toFirstAlphaBlockMillis();
    return Optional.of(
        new PauseTarget(
            fewest.accounts(), most.accounts(), extra, ALLOWED_MILLIS, extra <= ALLOWED_MILLIS));
  }

  String line() {
    return lenientFormat(
        "with %s accounts, Alpha's pause is %s ms %s than with %s (target: at most %s ms longer): %s",
        mostAccounts,
        Math.abs(extraMillis),
        extraMillis < 0 ? "shorter" : "longer",
        fewestAccounts,
        allowedMillis,
        met ? "met" : "missed");
  }
}

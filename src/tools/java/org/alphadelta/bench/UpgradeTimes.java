package org.alphadelta.bench;

import org.alphadelta.api.json.Json.Numeric;

/**
 * The duration of an upgrade, taken from block timestamps.
 *
 * @param accounts the number of accounts that each new chain inherits, besides the validators'
 * @param toFirstAlphaBlockMillis the time from the block that activates the upgrade to the first
 *     block of the new Alpha chain
 * @param toFirstDeltaBlockMillis the time from the block that activates the upgrade to the first
 *     block of the new Delta chain
 * @param fromGateToFirstDeltaBlockMillis the time from the gate to Delta's first block. The gate is
 *     the height that the new Alpha chain must reach before Delta may start.
 */
record UpgradeTimes(
    UpgradeScenario situation,
    int accounts,
    @Numeric long toFirstAlphaBlockMillis,
    @Numeric long toFirstDeltaBlockMillis,
    @Numeric long fromGateToFirstDeltaBlockMillis) {

  String line() {
    return "%s, %s accounts: first new Alpha block after %s ms, first Delta block after %s ms, %s ms after Alpha allowed it to start"
        .formatted(
            situation,
            accounts,
            toFirstAlphaBlockMillis,
            toFirstDeltaBlockMillis,
            fromGateToFirstDeltaBlockMillis);
  }
}

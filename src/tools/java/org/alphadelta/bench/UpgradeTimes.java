package org.alphadelta.bench;

import org.alphadelta.api.json.Json.Numeric;

/**
 * The duration of an upgrade, taken from block timestamps.
 *
 * @param toFirstAlphaBlockMillis the time from the activation block to the target Alpha's first
 *     block
 * @param toFirstDeltaBlockMillis the time from the activation block to the target Delta's first
 *     block
 * @param fromGateToFirstDeltaBlockMillis the time from the Alpha block that allows Delta to start
 *     to Delta's first block
 */
record UpgradeTimes(
    UpgradeScenario situation,
    @Numeric long toFirstAlphaBlockMillis,
    @Numeric long toFirstDeltaBlockMillis,
    @Numeric long fromGateToFirstDeltaBlockMillis) {

  String line() {
    return situation
        + ": first new Alpha block after "
        + toFirstAlphaBlockMillis
        + " ms, first Delta block after "
        + toFirstDeltaBlockMillis
        + " ms, "
        + fromGateToFirstDeltaBlockMillis
        + " ms after Alpha allowed it to start";
  }
}

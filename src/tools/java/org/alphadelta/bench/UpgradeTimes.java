package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The duration of an upgrade, taken from block timestamps.
 *
 * @param alphaMillis the time from the activation block to the target Alpha's first block
 * @param deltaMillis the time from the activation block to the target Delta's first block
 * @param afterGateMillis the time from the Alpha block that allows Delta to start to Delta's first
 *     block
 */
record UpgradeTimes(
    UpgradeScenario situation, long alphaMillis, long deltaMillis, long afterGateMillis) {

  void write(ObjectNode json) {
    json.put("situation", situation.label());
    json.put("to_first_alpha_block_millis", alphaMillis);
    json.put("to_first_delta_block_millis", deltaMillis);
    json.put("from_gate_to_first_delta_block_millis", afterGateMillis);
  }

  String line() {
    return situation
        + ": first new Alpha block after "
        + alphaMillis
        + " ms, first Delta block after "
        + deltaMillis
        + " ms, "
        + afterGateMillis
        + " ms after Alpha allowed it to start";
  }
}

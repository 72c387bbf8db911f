package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * How long an upgrade took, by the times that proposers wrote into blocks, in milliseconds: from
 * the activation block to block 1 of the new Alpha and of the new Delta, and from the Alpha block
 * that opens Delta's gate to the latter.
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
        + " ms after its gate";
  }
}

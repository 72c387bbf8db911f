package org.alphadelta.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.protocol.consensus.round.ScenarioTraces;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Tests how the trace replay handles a kind of step that no available trace contains. */
class ScenarioTracesTest {
  private static final String STATE =
      """
      {"v1": {"p": "v1", "height": 0, "round": -1, "step": {"tag": "NoStep"},
        "lockedRound": -1, "lockedValue": {"tag": "Nil"},
        "validRound": -1, "validValue": {"tag": "Nil"}}}\
      """;

  private static final String RUN =
      """
      {"validatorSet": {"#map": [["v1", 1], ["v2", 1], ["v3", 1], ["v4", 1]]}, "correct": ["v1"],
       "steps": [
         {"kind": "init", "cs": STATE},
         {"kind": "step", "validator": "v1", "input": {"tag": "NoDInput"}, "output": OUTPUT,
          "pendingInputs": {"#set": []}, "cs": STATE}]}\
      """;

  @Test
  void aStepWithoutInputSaysNothingAndChangesNothing() throws JacksonException {
    TraceTally tally = replayed("{\"tag\": \"NoConsensusOutput\"}");
    assertThat(tally.mismatches).isEmpty();
    assertThat(tally.steps).isEqualTo(1);
  }

  @Test
  void aStepWithoutInputThatSaysSomethingIsAMismatch() throws JacksonException {
    TraceTally tally = replayed("{\"tag\": \"SkipRoundOutput\", \"value\": 3}");
    assertThat(tally.mismatches).hasSize(1);
  }

  private static TraceTally replayed(String output) throws JacksonException {
    TraceTally tally = new TraceTally();
    String run = RUN.replace("STATE", STATE).replace("OUTPUT", output);
    new ScenarioTraces(tally).replay("a run", new ObjectMapper().readTree(run));
    return tally;
  }
}

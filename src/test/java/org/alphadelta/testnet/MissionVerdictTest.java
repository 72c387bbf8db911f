package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.history.Verdict;
import org.junit.jupiter.api.Test;

class MissionVerdictTest {
  @Test
  void onlyAKeptNetworkPassesWithAnUnknownVerdict() {
    assertThat(Verdict.values())
        .filteredOn(one -> Mission.passes(one, false))
        .containsOnly(Verdict.VALID);
    assertThat(Verdict.values())
        .filteredOn(one -> Mission.passes(one, true))
        .containsOnly(Verdict.VALID, Verdict.UNKNOWN);
  }
}

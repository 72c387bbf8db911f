package org.alphadelta.node.chain.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposalDelayTest {
  @ParameterizedTest
  @CsvSource({
    "5000, true, 900, 0",
    "-5000, true, 900, 0",
    "-5001, true, 900, 200",
    "0, false, 900, 1100",
    "5001, true, 900, 1300",
    "5001, false, -900, 400",
    "0, false, 86400000, 5200"
  })
  void theWorseAMachineIsTheLaterItProposes(
      long aheadMillis, boolean reachesQuorum, long idleMillis, long delayMillis) {
    assertThat(ProposalDelay.millis(aheadMillis, reachesQuorum, idleMillis)).isEqualTo(delayMillis);
  }
}

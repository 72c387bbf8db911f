package org.alphadelta.node.chain.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The machine belongs to validator 1. */
class ProposalHoldTest {
  @ParameterizedTest
  @CsvSource({
    "4, 0, 23, 400, true",
    "4, 0, 23, 401, false",
    "4, 0, 22, 1, false",
    "4, 5000, 1, 1, true",
    "4, 5001, 123, 1, false",
    "4, -5001, 123, 1, false",
    "1, 0, '', 0, true"
  })
  void needsAGoodClockAndAPromptAnswerFromASiblingOrAQuorum(
      int members, long aheadMillis, String answering, long afterMillis, boolean isReleased) {
    ProposalHold hold = new ProposalHold(members, Actors.v(1), aheadMillis);

    answering.chars().forEach(digit -> hold.recordAnswer(Actors.v(digit - '0'), afterMillis));

    assertThat(hold.isReleased()).isEqualTo(isReleased);
  }

  @ParameterizedTest
  @CsvSource({
    "-5001, 900, 400",
    "0, 900, 1300",
    "5001, 900, 1400",
    "0, -900, 400",
    "0, 86400000, 5400"
  })
  void theWorseAMachineIsTheLaterItProposes(
      long aheadMillis, long idleMillis, long deadlineMillis) {
    assertThat(new ProposalHold(4, Actors.v(1), aheadMillis).deadlineMillis(idleMillis))
        .isEqualTo(deadlineMillis);
  }
}

package org.alphadelta.protocol.consensus.round;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutsTest {
  @ParameterizedTest
  @CsvSource({"0, 2000", "1, 3000", "11, 13000"})
  void aValidatorWaitsOutTheLastRoundAndThenTheProposer(int round, long millis) {
    assertThat(Timeouts.STANDARD.withBlockInterval(300, 1_000).maxWaitBetweenVotesMillis(round))
        .isEqualTo(millis);
  }
}

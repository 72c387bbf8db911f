package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.history.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissionVerdictTest {
  @ParameterizedTest
  @CsvSource({
    // the checker's verdict, finished, kept, the mission's verdict
    "VALID,   true,  false, VALID",
    "VALID,   false, false, UNKNOWN",
    "UNKNOWN, true,  false, UNKNOWN",
    "UNKNOWN, true,  true,  VALID",
    "UNKNOWN, false, true,  UNKNOWN",
    "INVALID, true,  true,  INVALID",
    "INVALID, false, false, INVALID"
  })
  void onlyAViolationFailsAndOnlyAFinishedRunPasses(
      Verdict ofChecker, boolean finished, boolean kept, Verdict expected) {
    assertThat(Mission.judge(ofChecker, finished, kept)).isEqualTo(expected);
  }
}

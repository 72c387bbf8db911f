package org.alphadelta.cli.swap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowWarningTest {
  @ParameterizedTest
  @CsvSource({
    "1, stop for good",
    "2, stop for good",
    "3, stop for good",
    "4, 0 faults instead of 1",
    "7, 1 fault instead of 2"
  })
  void saysWhetherTheOldChainsLoseTheirQuorumOrTheirTolerance(int members, String loss) {
    assertThat(FollowWarning.describeMemberLoss(members)).contains(loss);
  }
}

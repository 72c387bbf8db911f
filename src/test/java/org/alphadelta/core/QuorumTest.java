package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
  @ParameterizedTest(name = "of {0}: agreement {1}, one honest {2}, governance {3}")
  @CsvSource({
    "1, 1, 1, 1",
    "2, 2, 1, 2",
    "3, 3, 2, 3",
    "4, 3, 2, 3",
    "5, 4, 2, 4",
    "6, 5, 3, 5",
    "7, 5, 3, 5",
    "9, 7, 4, 7",
    "10, 7, 4, 7",
    "13, 9, 5, 9",
    "100, 67, 34, 67",
    "103, 69, 35, 70",
    "200, 134, 67, 134"
  })
  void smallestQuorumsMatchTheTable(long total, long agreement, long oneHonest, long governance) {
    assertThat(Quorum.agreementNeeded(total)).isEqualTo(agreement);
    assertThat(Quorum.governanceThreshold(total)).isEqualTo(governance);
    assertThat(Quorum.isConsensusQuorum(agreement, total)).isTrue();
    assertThat(Quorum.isConsensusQuorum(agreement - 1, total)).isFalse();
    assertThat(Quorum.exceedsOneThird(oneHonest, total)).isTrue();
    assertThat(Quorum.exceedsOneThird(oneHonest - 1, total)).isFalse();
    assertThat(Quorum.isGovernanceQuorum(governance, total)).isTrue();
    assertThat(Quorum.isGovernanceQuorum(governance - 1, total)).isFalse();
  }

  /** Checks the thresholds against exact fractions, for every possible committee size. */
  @Test
  void smallestQuorumsAreExactForUpToAThousandMembers() {
    BigDecimal share = new BigDecimal("0.67");
    for (long total = 1; total <= 1000; total++) {
      BigDecimal members = BigDecimal.valueOf(total);
      for (long count = 0; count <= total; count++) {
        BigDecimal counted = BigDecimal.valueOf(count);
        boolean agreed =
            counted.multiply(BigDecimal.valueOf(3)).compareTo(members.add(members)) > 0;
        boolean governed = counted.compareTo(members.multiply(share)) >= 0;
        assertThat(
                Quorum.isConsensusQuorum(count, total) == agreed
                    && count >= Quorum.agreementNeeded(total) == agreed
                    && Quorum.isGovernanceQuorum(count, total) == governed
                    && count >= Quorum.governanceThreshold(total) == governed)
            .as("%d of %d", count, total)
            .isTrue();
      }
    }
  }

  @Test
  void governanceQuorumImpliesConsensusQuorum() {
    for (long total = 1; total <= 1000; total++) {
      for (long yes = 0; yes <= total; yes++) {
        if (Quorum.isGovernanceQuorum(yes, total)) {
          assertThat(Quorum.isConsensusQuorum(yes, total)).as("%d of %d", yes, total).isTrue();
        }
      }
    }
  }

  @Test
  void anyTwoAgreeingSetsShareAnHonestMember() {
    for (long total = 1; total <= 1000; total++) {
      long faulty = (total - 1) / 3;
      assertThat(2 * Quorum.agreementNeeded(total) - total).isGreaterThan(faulty);
      assertThat(Quorum.isConsensusQuorum(total - faulty, total)).isTrue();
    }
  }

  @Test
  void anEmptyCommitteeHasNoQuorum() {
    assertThat(Quorum.isConsensusQuorum(0, 0)).isFalse();
    assertThat(Quorum.exceedsOneThird(0, 0)).isFalse();
    assertThat(Quorum.isGovernanceQuorum(0, 0)).isFalse();
    assertThat(Quorum.isGovernanceQuorum(1, 0)).isFalse();
  }

  @Test
  void overflowThrows() {
    assertThatThrownBy(() -> Quorum.isConsensusQuorum(Long.MAX_VALUE, 1))
        .isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> Quorum.isGovernanceQuorum(Long.MAX_VALUE, 1))
        .isInstanceOf(ArithmeticException.class);
  }
}

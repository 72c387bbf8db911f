package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.Test;

class MembershipHealthTest {
  private static final ListenAddress LOW = new ListenAddress("10.0.0.1", 1);
  private static final ListenAddress HIGH = new ListenAddress("10.0.0.2", 1);
  private final MembershipHealth health = new MembershipHealth();

  private static JoinRule rule(ListenAddress self, boolean lowJoined, boolean highJoined) {
    return new JoinRule(
        self,
        List.of(
            new MachineDirectory.Listed(LOW, lowJoined),
            new MachineDirectory.Listed(HIGH, highJoined)));
  }

  private boolean isLostAfter(int looks, JoinRule rule, ListenAddress... roster) {
    for (int poll = 0; poll < looks; poll++) {
      health.recordPoll(rule, Set.of(roster));
    }
    return health.mustRejoin();
  }

  @Test
  void theWinnerOfTwoSeparateClustersStays() {
    assertThat(isLostAfter(1_000, rule(LOW, true, true), LOW)).isFalse();
  }

  @Test
  void oneOfTwoSeparateClustersDissolves() {
    assertThat(isLostAfter(1_000, rule(HIGH, true, true), LOW, HIGH)).isFalse();
    assertThat(isLostAfter(MembershipHealth.POLLS_APART, rule(HIGH, true, true), HIGH)).isTrue();
  }

  @Test
  void aMachineThatFallsSilentCostsOneNewActorSystem() {
    var alone = new JoinRule(LOW, List.of(new MachineDirectory.Listed(LOW, true)));
    assertThat(isLostAfter(1_000, alone, LOW)).as("never heard").isFalse();
    assertThat(isLostAfter(1, rule(LOW, true, true), LOW, HIGH)).isFalse();
    assertThat(isLostAfter(MembershipHealth.POLLS_SILENT - 1, alone, LOW)).isFalse();
    assertThat(isLostAfter(1, alone, LOW)).isTrue();
  }

  @Test
  void aJoinThatIsNeverAnsweredIsGivenUpUnlessNobodyElseRuns() {
    assertThat(
            isLostAfter(1_000, new JoinRule(LOW, List.of(new MachineDirectory.Listed(LOW, false)))))
        .isFalse();
    assertThat(isLostAfter(MembershipHealth.POLLS_OUTSIDE - 1, rule(LOW, false, true))).isFalse();
    assertThat(isLostAfter(1, rule(LOW, false, true))).isTrue();
  }
}

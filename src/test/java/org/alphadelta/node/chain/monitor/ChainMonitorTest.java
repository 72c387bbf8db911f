package org.alphadelta.node.chain.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With these timeouts a period is 2 s, and a chain is stalled after three periods. */
class ChainMonitorTest {
  private static final Timeouts TIMEOUTS = new Timeouts(2_000, 500, 500, 2_000, 500);
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final Committee TWO = Actors.committee(2, 0);

  private final ChainMonitor watch = new ChainMonitor(TIMEOUTS);
  private List<PublicKey> unvoted = List.of();
  private boolean votes = true;

  @ParameterizedTest(name = "{0} of 4 heard, no block for {1} ms: stalled {2}")
  @CsvSource({
    "4, 0, false, 0",
    "4, 6000, false, 0",
    "4, 6001, true, 0",
    "3, 4001, false, 1",
    "3, 6001, true, 1",
    "2, 4000, false, 0",
    "2, 4001, false, 2",
    "2, 6001, true, 2",
    "1, 6001, true, 3",
  })
  void aChainIsStalledWhenABlockIsOverdue(int heard, long idle, boolean stalled, int missing) {
    sample(1_000, 7, FOUR, 0, 4);
    Liveness liveness = sample(1_000 + idle, 7, FOUR, 0, heard);
    assertThat(liveness.stalled()).isEqualTo(stalled);
    assertThat(liveness.missing()).hasSize(missing);
    assertThat(liveness.countOnline()).isEqualTo(4 - missing);
    assertThat(liveness.idleMillis()).isEqualTo(idle);
  }

  @Test
  void reportsNoMissingValidatorsRightAfterTheStart() {
    assertThat(sample(500_000, 7, FOUR, 0, 1).stalled()).isFalse();
    assertThat(sample(506_000, 7, FOUR, 0, 1).missing()).isEmpty();
    Liveness later = sample(506_001, 8, FOUR, 0, 1);
    assertThat(later.missing()).hasSize(3).allMatch(m -> m.silentMillis().isEmpty());
  }

  @Test
  void stallEndsWithTheNextBlockAndTheReturnOfAMember() {
    sample(0, 7, FOUR, 0, 4);
    assertThat(sample(7_000, 7, FOUR, 0, 2).missing())
        .extracting(Liveness.Missing::silentMillis)
        .containsExactly(Optional.of(7_000L), Optional.of(7_000L));
    assertThat(sample(7_500, 8, FOUR, 0, 3).stalled()).isFalse();
    assertThat(sample(13_600, 8, FOUR, 0, 4).stalled()).isTrue();
  }

  @Test
  void blockEndsAStallBeforeTheNextSample() {
    sample(0, 7, FOUR, 0, 4);
    assertThat(watch.endStall(7, 100)).isEmpty();
    assertThat(sample(7_000, 7, FOUR, 0, 3).stalled()).isTrue();
    Liveness after = watch.endStall(8, 7_100).orElseThrow();
    assertThat(after.stalled()).isFalse();
    assertThat(after.missing()).hasSize(1);
    assertThat(watch.endStall(9, 7_200)).isEmpty();
    assertThat(sample(13_101, 8, FOUR, 0, 4).stalled()).isTrue();
  }

  @Test
  void theEndOfAStallInALateRoundMakesNobodyAbsent() {
    sample(0, 7, FOUR, 10, 4);
    Liveness stall = sample(7_000, 7, FOUR, 10, 1);
    assertThat(stall.stalled()).isTrue();
    assertThat(stall.missing()).isEmpty();

    assertThat(watch.endStall(8, 7_100).orElseThrow().missing()).isEmpty();
  }

  @Test
  void allowsLongerSilenceInLaterRounds() {
    sample(0, 7, FOUR, 10, 4);
    assertThat(sample(14_000, 7, FOUR, 10, 1).missing()).isEmpty();
    assertThat(sample(14_001, 7, FOUR, 10, 1).missing()).hasSize(3);
  }

  @Test
  void chainThatExpectsNoBlockIsNeverStalled() {
    sample(0, 7, FOUR, 0, 4);
    assertThat(sample(60_000, 7, Committee.EMPTY, 0, 0)).isEqualTo(Liveness.IDLE);
    assertThat(Liveness.IDLE.stalled()).isFalse();
    assertThat(sample(70_000, 7, FOUR, 0, 0).stalled()).as("begins anew").isFalse();
  }

  @Test
  void afterASplitReportsOnlyRemainingValidatorsAsMissing() {
    sample(0, 7, FOUR, 0, 4);
    assertThat(sample(5_000, 8, TWO, 0, 2).missing()).isEmpty();
    Liveness alone = sample(10_000, 9, TWO, 0, 1);
    assertThat(alone.missing()).hasSize(1);
    assertThat(sample(16_001, 9, TWO, 0, 1).stalled()).isTrue();
  }

  @Test
  void aNodeThatGetsBlocksButHearsNoValidatorReportsNoStall() {
    for (int second = 0; second < 20; second++) {
      Liveness liveness = sample(second * 1_000L, second, FOUR, 0, 0);
      assertThat(liveness.stalled()).isFalse();
    }
  }

  @Test
  void aStallNamesMembersThatAreOnlineButLetTheRoundWait() {
    unvoted = FOUR.keys().subList(2, 4);
    sample(0, 7, FOUR, 0, 4);
    assertThat(sample(6_000, 7, FOUR, 0, 3).notVoting()).as("not stalled yet").isEmpty();
    assertThat(sample(6_001, 7, FOUR, 0, 3).notVoting()).containsExactly(FOUR.keys().get(2));
    assertThat(sample(7_000, 7, FOUR, 1, 3).notVoting()).as("a new round").isEmpty();
  }

  @Test
  void aMemberGetsTimeForAVoteThatHasJustBecomeDue() {
    sample(0, 7, FOUR, 0, 4);
    sample(40_000, 7, FOUR, 0, 4);
    unvoted = FOUR.keys().subList(0, 2);
    assertThat(sample(44_000, 7, FOUR, 0, 4).notVoting()).isEmpty();
    assertThat(sample(44_001, 7, FOUR, 0, 4).notVoting()).isEqualTo(unvoted);
  }

  @Test
  void aNewMemberHasAsMuchTimeAsAFounderToBeHeard() {
    sample(0, 7, TWO, 0, 2);
    assertThat(sample(60_000, 50, FOUR, 0, 2).missing()).noneMatch(m -> m.silentMillis().isEmpty());
    assertThat(sample(66_001, 60, FOUR, 0, 0).missing()).hasSize(4);
  }

  @Test
  void aMemberThatHasJustConnectedGetsTimeToVote() {
    unvoted = FOUR.keys().subList(2, 4);
    sample(0, 7, FOUR, 0, 3);
    assertThat(sample(9_000, 7, FOUR, 0, 2).missing()).hasSize(2);
    assertThat(sample(10_000, 7, FOUR, 0, 4).notVoting()).isEmpty();
    assertThat(sample(14_000, 7, FOUR, 0, 4).notVoting()).isEmpty();
    assertThat(sample(14_001, 7, FOUR, 0, 4).notVoting()).isEqualTo(unvoted);
  }

  @ParameterizedTest
  @CsvSource({
    "VALIDATING, true, false, STALLED",
    "FOLLOWING, true, true, STALLED",
    "VALIDATING, false, true, SYNCING",
    "FOLLOWING, false, true, SYNCING",
    "FOLLOWING, false, false, FOLLOWING",
    "BELOW_WATERMARK, true, false, BELOW_WATERMARK"
  })
  void theActivityShowsWhatTheChainDoes(
      Activity role, boolean stalled, boolean behind, Activity shown) {
    assertThat(role.orStalledOrSyncing(stalled, behind)).isEqualTo(shown);
  }

  @ParameterizedTest(name = "this node votes: {0}, {1} heard, {2} blocks in {3} ms")
  @CsvSource({
    "true, 4, 9, 9000, 0",
    "true, 4, 10, 9000, 1",
    "true, 4, 40, 4000, 0",
    "true, 3, 3, 9000, 1",
    "false, 0, 17, 9000, 0",
    "false, 0, 18, 9000, 1"
  })
  void onlySignaturesShowThatAMemberSigns(
      boolean voting, int heard, long blocks, long millis, int absent) {
    votes = voting;
    sample(0, 1, FOUR, 0, heard);
    watch.recordSigners(FOUR.keys().subList(0, 3), 1 + blocks, millis);
    assertThat(sample(millis, 1 + blocks, FOUR, 0, heard).notSigning())
        .isEqualTo(FOUR.keys().subList(4 - absent, 4));

    watch.recordSigners(FOUR.keys(), 2 + blocks, millis);
    assertThat(sample(millis, 2 + blocks, FOUR, 0, heard).notSigning()).isEmpty();
  }

  private Liveness sample(long millis, long height, Committee committee, int round, int heard) {
    List<PublicKey> keys = FOUR.keys();
    Set<PublicKey> speaking = new LinkedHashSet<>(keys.subList(0, heard));
    if (committee.equals(TWO)) {
      speaking = new LinkedHashSet<>(TWO.keys().subList(0, heard));
    }
    return watch.recordSampleAndAssessLiveness(
        new ChainMonitor.Sample(
            millis, height, committee, round, speaking, unvoted, votes ? height : 0));
  }
}

package org.alphadelta.node.health;

import static org.alphadelta.Records.with;
import static org.alphadelta.node.health.ConditionTracker.BURST;
import static org.alphadelta.node.health.ConditionTracker.REFILL_MILLIS;
import static org.alphadelta.node.health.SampleFacts.HEALTHY;
import static org.alphadelta.node.health.SampleFacts.causing;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.PastCondition;
import org.alphadelta.node.health.ConditionTracker.Change;
import org.alphadelta.node.health.ConditionTracker.Changed;
import org.alphadelta.node.health.ConditionTracker.Ended;
import org.alphadelta.node.health.ConditionTracker.Started;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConditionTrackerTest {
  private final ConditionTracker tracker = new ConditionTracker();
  private final List<Change> reported = new ArrayList<>();
  private long millis;

  /** Lets the facts hold from now on for a time, and returns the active codes after it. */
  private List<ConditionCode> holds(HealthSnapshot facts, long forMillis) {
    reported.addAll(tracker.evaluateAndListChanges(facts, millis));
    millis += forMillis;
    reported.addAll(tracker.evaluateAndListChanges(facts, millis));
    return tracker.active().stream().map(Condition::code).toList();
  }

  private <T extends Change> List<T> reported(Class<T> kind) {
    return reported.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @ParameterizedTest
  @MethodSource("org.alphadelta.core.condition.ConditionCode#codesShownInStatus")
  void eachConditionSwitchesOnAndOff(ConditionCode code) {
    assertThat(holds(HEALTHY, 60_000)).isEmpty();
    List<ConditionCode> active =
        new ArrayList<>(holds(causing(code), code.delayBeforeRaising().toMillis()));
    if (code == ConditionCode.GENESIS_DIFFERS) {
      active.remove(ConditionCode.VOTE_NEEDED);
    }
    assertThat(active).containsExactly(code);
    assertThat(holds(HEALTHY, code.delayBeforeClearing().toMillis())).isEmpty();
    assertThat(reported)
        .filteredOn(change -> change.condition().code() == code)
        .hasExactlyElementsOfTypes(Started.class, Ended.class);
  }

  @Test
  void aShortCauseStartsNothingAndAShortBreakEndsNothing() {
    HealthSnapshot behind = causing(ConditionCode.NODE_BEHIND);
    for (int i = 0; i < 3; i++) {
      assertThat(holds(behind, 4_999)).isEmpty();
      holds(HEALTHY, 1);
    }
    for (int i = 0; i < 3; i++) {
      holds(behind, 5_000);
      assertThat(holds(HEALTHY, 2_999)).hasSize(1);
    }
    assertThat(reported).hasExactlyElementsOfTypes(Started.class);
  }

  @Test
  void aStallIsNeverShownBesideTheLostMarginThatCameBeforeIt() {
    holds(causing(ConditionCode.MARGIN_LOST), 60_000);

    assertThat(holds(causing(ConditionCode.CHAIN_STALLED), 0))
        .containsExactly(ConditionCode.CHAIN_STALLED);
  }

  @Test
  void aValueNearItsLimitKeepsTheCondition() {
    assertThat(holds(SampleFacts.disk(1_000), 60_000)).isEmpty();
    holds(SampleFacts.disk(999), 0);
    assertThat(holds(SampleFacts.disk(1_049), 60_000)).hasSize(1);
    assertThat(holds(SampleFacts.disk(1_050), 60_000)).isEmpty();
    holds(causing(ConditionCode.HEAP_LOW), 60_000);
    assertThat(holds(SampleFacts.machine("heap", new HealthSnapshot.Usage(81, 100)), 60_000))
        .hasSize(1);
  }

  @Test
  void aStallReportsEachNewlyMissingValidatorOnceAndLastsFromItsLastBlock() {
    for (int i = 0; i < 5; i++) {
      holds(SampleFacts.stalled(List.of(v(4)), List.of()), 1_000);
      holds(SampleFacts.stalled(List.of(v(3), v(4)), List.of()), 1_000);
    }
    holds(HEALTHY, 60_000);
    assertThat(reported).hasExactlyElementsOfTypes(Started.class, Changed.class, Ended.class);
    assertThat(reported(Ended.class).getFirst().lastedMillis()).isEqualTo(9_000 + 10_000);
  }

  @Test
  void othersCannotFloodTheJournalBySwitchingACause() {
    HealthSnapshot open = causing(ConditionCode.VOTE_NEEDED);
    for (int i = 0; i < 100; i++) {
      assertThat(holds(open, 1)).hasSize(1);
      holds(HEALTHY, 1);
    }
    assertThat(reported(Started.class)).hasSize(BURST);
    assertThat(reported(Ended.class)).hasSize(BURST);

    holds(causing(ConditionCode.DISK_LOW), 1);
    assertThat(reported(Started.class)).as("another code").hasSize(BURST + 1);
    holds(open, REFILL_MILLIS);
    assertThat(reported(Started.class).getLast().skipped()).isEqualTo(100 - BURST);
  }

  @ParameterizedTest
  @CsvSource({"QUORUM_UNHEARD, 60000", "SIGNER_AWAY, 1000"})
  void theJournalGetsWhatIsNotWorthAnAlarm(ConditionCode code, long forMillis) {
    assertThat(holds(causing(code), forMillis)).isEmpty();
    holds(HEALTHY, 60_000);
    assertThat(reported)
        .filteredOn(change -> change.condition().code() == code)
        .hasExactlyElementsOfTypes(Started.class, Ended.class);
  }

  @Test
  void anEndIsDatedWhenItsCauseWentAway() {
    holds(causing(ConditionCode.NODE_BEHIND), 5_000);
    holds(with(HEALTHY, "nowMillis", 7_000_000L), 2_000);
    holds(with(HEALTHY, "nowMillis", 7_002_000L), 2_000);
    assertThat(reported(Ended.class)).extracting(Ended::atMillis).containsExactly(7_000_000L);
  }

  @Test
  void manyBriefPausesDoNotHideALongOne() {
    Condition pause = Condition.of(ConditionCode.NODE_PAUSED, Condition.NODE, 1, "frozen");
    for (int i = 0; i < 100; i++) {
      reported.addAll(tracker.toRateLimitedStartAndEnd(new PastCondition(pause, 2_000, 2_001), i));
    }
    assertThat(reported).hasSize(2 * BURST);
    assertThat(tracker.toRateLimitedStartAndEnd(new PastCondition(pause, 57_000, 57_001), 100))
        .containsExactly(new Started(pause, 100 - BURST, 1), new Ended(pause, 57_000, 57_001));
  }

  @Test
  void aNodeThatHasJustThawedBlamesNobodyForAStall() {
    holds(
        with(
            causing(ConditionCode.CHAIN_STALLED),
            "machine",
            with(HEALTHY.machine(), "hasJustThawed", true)),
        0);

    assertThat(reported.getFirst().condition().validators()).isEmpty();
  }
}

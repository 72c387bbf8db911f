package org.alphadelta.node.health;

import static org.alphadelta.Records.with;
import static org.alphadelta.node.health.SampleFacts.HEALTHY;
import static org.alphadelta.node.health.SampleFacts.causing;
import static org.alphadelta.node.health.SampleFacts.inCluster;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.health.Assessment.HealthLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AssessmentTest {
  private static Assessment assess(HealthSnapshot facts) {
    return Assessment.of(
        facts, ConditionRules.evaluate(facts, (code, subject) -> true), Optional.empty());
  }

  /** Judges the facts in the seconds before their conditions start. */
  private static Assessment assessEarly(HealthSnapshot facts) {
    return Assessment.of(facts, List.of(), Optional.empty());
  }

  private static Verdict signs(HealthSnapshot facts) {
    return assess(facts).signs().orElseThrow().verdict();
  }

  private static HealthSnapshot voted(
      HealthSnapshot facts, long height, long seen, long quietMillis) {
    var own =
        new HealthSnapshot.Signing(
            0,
            height,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            new HealthSnapshot.SeenVotes(seen, quietMillis));
    return with(
        facts, "chains", List.of(with(facts.chains().getFirst(), "signing", Optional.of(own))));
  }

  @ParameterizedTest(name = "voted at {0} of 100, saw {1} {2} ms ago: {3}")
  @CsvSource({
    "100, 100, 0, YES",
    "100, 100, 60000, YES",
    "91, 91, 60000, YES",
    "90, 90, 5000, NO",
    "10, 10, 4999, YES",
    "0, 99, 60000, YES",
    "100, 0, 1000, UNKNOWN",
    "10, 0, 1000, UNKNOWN",
    "10, 0, 5000, NO"
  })
  void theVerdictFollowsTheVotesAndNotTheCertificates(
      long height, long seen, long quietMillis, Verdict expected) {
    HealthSnapshot facts = voted(HEALTHY, height, seen, quietMillis);

    assertThat(signs(facts)).isEqualTo(expected);
    assertThat(assessEarly(facts).health() == HealthLevel.OK).isEqualTo(expected == Verdict.YES);
    assertThat(MachineState.of(facts) == MachineState.READY).isEqualTo(expected == Verdict.YES);
  }

  @ParameterizedTest
  @EnumSource(names = {"QUORUM_UNHEARD", "NO_COMMITTEE_PEERS", "NODE_BEHIND"})
  void anOldVoteProvesNothingToANodeThatWouldMissNewBlocks(ConditionCode cause) {
    assertThat(signs(voted(causing(cause), 100, 100, 5_000))).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aClusterWithoutEtcdDoesNotSignWhateverItsStoppedMachineMightDo() {
    Assessment now =
        assessEarly(
            inCluster(
                voted(
                    with(
                        causing(ConditionCode.ETCD_AWAY),
                        "chains",
                        SampleFacts.notSigning(4, v(1)).chains()),
                    40,
                    40,
                    60_000),
                "no-etcd",
                "no-etcd",
                "unknown"));

    assertThat(now.signs().orElseThrow().verdict()).isEqualTo(Verdict.NO);
    assertThat(now.canSign().orElseThrow().verdict()).isEqualTo(Verdict.NO);
    assertThat(now.health()).isEqualTo(HealthLevel.CRITICAL);
  }

  @Test
  void aValidatorSignsThroughTheSiblingOfAMachineThatCannot() {
    Assessment now =
        assess(
            inCluster(
                voted(causing(ConditionCode.ETCD_AWAY), 40, 40, 60_000),
                "no-etcd",
                "ready",
                "ready"));

    assertThat(now.signs().orElseThrow().verdict()).isEqualTo(Verdict.YES);
    assertThat(now.canSign().orElseThrow().verdict()).isEqualTo(Verdict.NO);
  }

  @Test
  void aMachineThatIsCutOffDoesNotCallItsSiblingsSilent() {
    HealthSnapshot alone =
        voted(SampleFacts.stalled(List.of(v(2), v(3), v(4)), List.of()), 100, 100, 9_000);

    assertThat(signs(inCluster(alone, "no-etcd", "unknown", "unknown"))).isEqualTo(Verdict.UNKNOWN);
    assertThat(signs(alone)).isEqualTo(Verdict.NO);
    HealthSnapshot inMinority =
        voted(SampleFacts.stalled(List.of(v(3), v(4)), List.of()), 100, 100, 9_000);
    assertThat(signs(inCluster(inMinority, "no-etcd", "unknown", "unknown")))
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aMachineThatMayMissTheVotesOfALostSiblingDoesNotCallItsValidatorSilent() {
    HealthSnapshot beforeItsTurn = voted(HEALTHY, 40, 40, 60_000);
    HealthSnapshot afterItsTurn = voted(SampleFacts.notSigning(4, v(1)), 40, 40, 60_000);
    HealthSnapshot.Chain old =
        with(
            afterItsTurn.chains().getFirst(),
            "freshness",
            new Freshness(Freshness.State.OLD, 60_000));
    HealthSnapshot behind = with(afterItsTurn, "chains", List.of(old));

    assertThat(signs(inCluster(beforeItsTurn, "no-etcd", "unknown"))).isEqualTo(Verdict.UNKNOWN);
    assertThat(signs(inCluster(behind, "behind", "unknown"))).isEqualTo(Verdict.UNKNOWN);
    assertThat(signs(inCluster(afterItsTurn, "no-etcd", "unknown"))).isEqualTo(Verdict.NO);
    assertThat(signs(inCluster(beforeItsTurn, "no-etcd", "no-etcd"))).isEqualTo(Verdict.NO);
  }

  @Test
  void aStallIsBlamedOnlyOnAValidatorWhoseVoteItLacks() {
    HealthSnapshot byOthers = SampleFacts.stalled(List.of(v(3), v(4)), List.of());

    assertThat(signs(voted(byOthers, 101, 101, 1_000))).isEqualTo(Verdict.YES);
    assertThat(signs(voted(byOthers, 101, 101, 9_000))).isEqualTo(Verdict.YES);
    assertThat(
            signs(
                voted(SampleFacts.stalled(List.of(v(2), v(3), v(4)), List.of()), 101, 101, 9_000)))
        .as("the others may go on")
        .isEqualTo(Verdict.UNKNOWN);
    assertThat(signs(voted(SampleFacts.stalled(List.of(v(4)), List.of(v(1))), 101, 101, 9_000)))
        .isEqualTo(Verdict.NO);
  }

  @Test
  void aNodeWithoutTheNewestBlocksIsNotHealthyAlthoughItKnowsOfNoDuty() {
    HealthSnapshot.Chain outside = with(SampleFacts.ALPHA, "signing", Optional.empty());

    for (HealthSnapshot.Chain chain :
        List.of(
            with(outside, "freshness", Freshness.of(Freshness.State.EMPTY)),
            with(outside, "freshness", Freshness.of(Freshness.State.UNDATED)),
            with(
                with(
                    with(outside, "freshness", Freshness.of(Freshness.State.OLD)),
                    "clockAheadMillis",
                    60_000L),
                "liveness",
                Liveness.IDLE),
            with(outside, "liveness", Liveness.IDLE),
            with(with(outside, "name", "delta g0"), "liveness", Liveness.IDLE))) {
      assertThat(assessEarly(with(HEALTHY, "chains", List.of(chain))).health())
          .isEqualTo(HealthLevel.UNKNOWN);
    }
    assertThat(assessEarly(with(HEALTHY, "chains", List.of(outside))).health())
        .isEqualTo(HealthLevel.OK);
  }

  @Test
  void joiningTheCommitteeIsNoVote() {
    var own =
        new HealthSnapshot.Signing(
            0, 0, 99, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET);

    assertThat(signs(SampleFacts.chain("signing", Optional.of(own)))).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aPeerCannotSilenceAValidatorByClaimingAHeight() {
    var claimed = new HealthSnapshot.CatchUp(1_000, Optional.empty(), Optional.empty());

    assertThat(signs(SampleFacts.chain("catchUp", claimed))).isNotEqualTo(Verdict.NO);
  }

  @Test
  void aLostMachineIsNotHealthy() {
    HealthSnapshot facts = causing(ConditionCode.MACHINE_LOST);

    assertThat(assessEarly(facts).health()).isEqualTo(HealthLevel.WARNING);
    assertThat(assessEarly(facts).headline()).contains("m3");
    assertThat(assess(inCluster(HEALTHY, "ready", "ready", "ready")).health())
        .isEqualTo(HealthLevel.OK);
  }

  @Test
  void aCriticalConditionIsTheHeadlineBesideAnUpgrade() {
    HealthSnapshot facts =
        with(causing(ConditionCode.UPGRADE_SCHEDULED), "offenders", List.of(v(2)));

    assertThat(assess(facts).health()).isEqualTo(HealthLevel.CRITICAL);
    assertThat(assess(facts).headline())
        .isEqualTo(assess(causing(ConditionCode.EVIDENCE_FOUND)).headline());
  }

  @Test
  void ofTwoProposalsTheOneThatCanPassMatters() {
    var hopeless =
        new HealthSnapshot.Proposal(
            Hash.ofHex("11".repeat(32)), 110, 120, false, false, false, List.of(), false);
    var passing =
        new HealthSnapshot.Proposal(
            Hash.ofHex("22".repeat(32)), 150, 200, true, false, false, List.of(), false);

    Assessment now = assess(SampleFacts.upgrades("open", List.of(hopeless, passing)));

    assertThat(now.proposal()).contains(passing.id());
    assertThat(now.openProposals()).containsExactly(passing.id(), hopeless.id());
  }
}

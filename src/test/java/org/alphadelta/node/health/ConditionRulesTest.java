package org.alphadelta.node.health;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.condition.ConditionCode.CHAIN_STALLED;
import static org.alphadelta.core.condition.ConditionCode.CLOCK_WRONG;
import static org.alphadelta.core.condition.ConditionCode.NODE_BEHIND;
import static org.alphadelta.core.condition.ConditionCode.NOT_SIGNING;
import static org.alphadelta.core.condition.ConditionCode.PROPOSAL_OPEN;
import static org.alphadelta.core.condition.ConditionCode.UPGRADE_SCHEDULED;
import static org.alphadelta.core.condition.ConditionCode.VOTE_NEEDED;
import static org.alphadelta.node.health.SampleFacts.ALPHA;
import static org.alphadelta.node.health.SampleFacts.HEALTHY;
import static org.alphadelta.node.health.SampleFacts.NO_PEERS;
import static org.alphadelta.node.health.SampleFacts.chain;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.pair.RaisedWatermarks;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;

class ConditionRulesTest {
  private static final Freshness OLD = new Freshness(Freshness.State.OLD, 60_000);

  private static List<Condition> found(HealthSnapshot facts) {
    return ConditionRules.evaluate(facts, (code, subject) -> false);
  }

  private static List<ConditionCode> codes(HealthSnapshot facts) {
    return found(facts).stream().map(Condition::code).toList();
  }

  @Test
  void aNodeWithoutPeersSaysThatTheyAreFull() {
    HealthSnapshot refused =
        Records.with(
            Records.with(SampleFacts.HEALTHY, "self", Optional.empty()),
            "peers",
            Records.with(SampleFacts.NO_PEERS, "fullPeers", 1));
    assertThat(found(refused))
        .singleElement()
        .matches(
            one -> one.code() == ConditionCode.TOO_FEW_PEERS && one.toString().contains("is full"));
  }

  @Test
  void healthyNodesOfEveryKindHaveNoCondition() {
    HealthSnapshot observer = with(chain("signing", Optional.empty()), "self", Optional.empty());
    HealthSnapshot sole = with(chain("committee", Actors.committee(1, 0)), "peers", NO_PEERS);
    assertThat(codes(HEALTHY)).isEmpty();
    assertThat(
            codes(
                with(
                    observer,
                    "peers",
                    new HealthSnapshot.Peers(
                        1,
                        Set.of(),
                        1,
                        List.of(),
                        Set.of(),
                        List.of(),
                        HealthSnapshot.Sentries.FINE,
                        List.of(),
                        0,
                        Optional.empty(),
                        Optional.empty()))))
        .isEmpty();
    assertThat(codes(sole)).as("tolerates no fault, and needs no peer").isEmpty();
    assertThat(
            codes(
                chain(
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            91, 0, 0, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET)))))
        .isEmpty();
    assertThat(
            codes(
                with(
                    HEALTHY,
                    "peers",
                    with(HEALTHY.peers(), "foreign", List.of(new ForeignChain("devnet", false))))))
        .as("one peer stayed behind in an upgrade")
        .isEmpty();
  }

  @Test
  void aStallBelowTheSignersHeightNamesTheMissingBlocks() {
    HealthSnapshot stalled = SampleFacts.stalled(List.of(), List.of(v(1)));
    HealthSnapshot.Chain rebuilt =
        with(
            stalled.chains().getFirst(),
            "signing",
            Optional.of(
                new HealthSnapshot.Signing(
                    0, 534, 0, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET)));
    assertThat(found(with(stalled, "chains", List.of(rebuilt))))
        .anyMatch(one -> one.sentence().contains("already signed at height 534"));
  }

  @Test
  void aGovernorLearnsThatTheLastAttestationMayBeItsOwn() {
    HealthSnapshot joiner = SampleFacts.causing(ConditionCode.GENESIS_MISSING);
    HealthSnapshot oneShort =
        with(joiner, "search", joiner.search().map(search -> with(search, "have", 2L)));
    assertThat(found(joiner).getFirst().sentence()).doesNotContain("genesis import");
    assertThat(found(oneShort).getFirst().sentence()).contains("genesis import");
  }

  @Test
  void aStallNamesMissingValidatorsAndThoseThatDoNotVote() {
    Condition stall = found(SampleFacts.stalled(List.of(v(4)), List.of(v(2)))).getFirst();
    assertThat(stall.validators()).containsExactly(v(4), v(2));
    assertThat(stall.sentence()).contains(address(4), address(2)).doesNotContain(address(3));
    assertThat(stall.sinceMillis()).isEqualTo(SampleFacts.NOW - 9_000);
    assertThat(stall.number("height")).contains(100L);
  }

  @Test
  void aNodeThatLacksAllOtherValidatorsBlamesNone() {
    Condition alone = found(SampleFacts.stalled(List.of(v(2), v(3), v(4)), List.of())).getFirst();
    assertThat(alone.validators()).isEmpty();
    assertThat(alone.sentence()).contains("cut off").doesNotContain(address(2));
    assertThat(
            found(SampleFacts.stalled(List.of(v(2)), List.of(v(3), v(4)))).getFirst().validators())
        .isEmpty();
  }

  @Test
  void anObserverBlamesOnlyValidatorsThatItHasSeen() {
    HealthSnapshot.Chain stalled = SampleFacts.causing(CHAIN_STALLED).chains().getFirst();
    List<Liveness.Missing> missing =
        List.of(
            new Liveness.Missing(v(3), Optional.empty()),
            new Liveness.Missing(v(4), Optional.of(7_000L)));
    HealthSnapshot.Chain observed =
        with(
            with(stalled, "signing", Optional.empty()),
            "liveness",
            with(stalled.liveness(), "missing", missing));
    HealthSnapshot observer = with(HEALTHY, "chains", List.of(observed));
    assertThat(found(observer).getFirst().validators()).containsExactly(v(4));
  }

  @Test
  void aSentenceNamesFewOfManyValidators() {
    Condition stall =
        found(SampleFacts.stalled(Collections.nCopies(99, v(4)), List.of())).getFirst();
    assertThat(stall.sentence()).hasSizeLessThan(1_000);
    assertThat(stall.validators()).hasSize(99);
  }

  @Test
  void aMinorityCannotDisguiseAStallAsPruning() {
    HealthSnapshot.Chain stalled = SampleFacts.causing(CHAIN_STALLED).chains().getFirst();
    assertThat(codes(with(stalled, "gap", new BlockSync.Gap(1, 2)))).containsExactly(CHAIN_STALLED);
    assertThat(codes(with(stalled, "gap", new BlockSync.Gap(2, 3))))
        .containsExactly(ConditionCode.BLOCKS_PRUNED);
  }

  @Test
  void neitherOneProposerNorThisMachinesSlowClockPutsABlockInTheFuture() {
    assertThat(codes(with(ALPHA, "freshness", new Freshness(Freshness.State.CURRENT, -20_000))))
        .isEmpty();
    HealthSnapshot.Chain ahead =
        with(ALPHA, "freshness", new Freshness(Freshness.State.CURRENT, -60_000));
    assertThat(codes(with(ahead, "clockAheadMillis", -60_000L))).containsExactly(CLOCK_WRONG);
  }

  @Test
  void anOldBlockIsBlamedOnOneCause() {
    HealthSnapshot.Chain old = with(ALPHA, "freshness", OLD);
    HealthSnapshot.Chain stalled = SampleFacts.causing(CHAIN_STALLED).chains().getFirst();
    assertThat(codes(with(stalled, "freshness", OLD))).containsExactly(CHAIN_STALLED);
    assertThat(codes(with(old, "clockAheadMillis", 60_000L))).containsExactly(CLOCK_WRONG);
    assertThat(
            codes(
                with(
                    old,
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            1, 0, 0, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET)))))
        .containsExactly(NODE_BEHIND);
  }

  @Test
  void disabledSigningIsAStateWithAReasonAndNoHeight() {
    ChainId alpha = Pairs.testnet(4).id().chain(ChainKind.ALPHA);
    SignRecord fresh = SignRecord.initial(alpha, new ValidatorId(Actors.v(1)));
    for (DisabledReason disabled : DisabledReason.values()) {
      SignRecord state =
          disabled == DisabledReason.STOPPED
              ? fresh.withLastSignableHeight(0)
              : fresh.withRaisedWatermark(Position.SIGNING_DISABLED);
      var watermarks = new RaisedWatermarks(Map.of(state.chain(), state), Optional.empty());
      assertThat(watermarks.findDisabledReason(alpha)).contains(disabled);
      assertThat(watermarks.lastHeightWithheldFromVoting(alpha)).isZero();
      assertThat(codes(SampleFacts.withSigningDisabled(SampleFacts.HEALTHY, disabled)))
          .containsExactly(ConditionCode.CHAIN_BARRED);
    }
  }

  @Test
  void anUpgradeThatLacksItsParametersNamesTheCommandThatFetchesThem() {
    HealthSnapshot blocked =
        SampleFacts.upgrades(
            "blocked", Optional.of(Rejection.of("parameters-missing", "at alpha")));
    assertThat(found(blocked).getFirst().sentence()).contains("'adn upgrade follow --node URL'");
  }

  @Test
  void aTestnetNodeAmongPeersOfMainnetNamesTheCommandThatLeadsThere() {
    HealthSnapshot alone =
        with(
            SampleFacts.HEALTHY,
            "peers",
            with(SampleFacts.NO_PEERS, "foreign", List.of(new ForeignChain("mainnet", true))));
    assertThat(found(with(alone, "network", NetworkId.TESTNET)))
        .anyMatch(one -> one.nextStep().contains("'adn upgrade follow --node URL'"));
    assertThat(found(with(alone, "network", NetworkId.MAINNET)))
        .noneMatch(one -> one.nextStep().contains("upgrade follow"));
  }

  @Test
  void advisesToFollowOnlyAPeerOfLaterChains() {
    HealthSnapshot stalled = with(SampleFacts.causing(CHAIN_STALLED), "network", NetworkId.TESTNET);
    for (HealthSnapshot.Peers peers : List.of(stalled.peers(), SampleFacts.NO_PEERS)) {
      for (boolean isLater : List.of(true, false)) {
        var refused = with(peers, "foreign", List.of(new ForeignChain("other chains", isLater)));
        assertThat(found(with(stalled, "peers", refused)))
            .filteredOn(one -> (one.sentence() + one.nextStep()).contains("upgrade follow"))
            .hasSize(isLater ? 1 : 0);
      }
    }
  }

  @Test
  void aNodeThatMovesByItselfIsLeftBehindOnlyIfItGetsNoBlocks() {
    ProposalTerms terms = with(new Samples(1).of(ProposalTerms.class), "activationHeight", 500L);
    var moving = new HealthSnapshot.MissedUpgrade(terms, false, true, false, true, true, false);
    assertThat(codes(SampleFacts.upgrades("missed", Optional.of(moving)))).isEmpty();

    var missed = Optional.of(with(moving, "isStuck", true));
    HealthSnapshot stalled = SampleFacts.causing(CHAIN_STALLED);
    assertThat(found(with(stalled, "upgrades", with(stalled.upgrades(), "missed", missed))))
        .filteredOn(one -> one.cause().isEmpty())
        .singleElement()
        .satisfies(one -> assertThat(one.nextStep()).contains("'adn upgrade follow --node URL'"));
  }

  @Test
  void anEndedChainIsNoReasonToWaitForBlocks() {
    assertThat(codes(chain("freshness", Freshness.of(Freshness.State.ENDED)))).isEmpty();
  }

  @Test
  void aRaisedWatermarkMeansNotSigning() {
    assertThat(
            codes(
                chain(
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            99,
                            0,
                            0,
                            101,
                            Optional.empty(),
                            Optional.empty(),
                            SampleFacts.QUIET)))))
        .containsExactly(NOT_SIGNING);
    assertThat(
            codes(
                chain(
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            0, 0, 0, 100, Optional.empty(), Optional.empty(), SampleFacts.QUIET)))))
        .isEmpty();
  }

  @Test
  void aSlowValidatorSignsAlthoughNoCertificateNamesIt() {
    assertThat(
            codes(
                chain(
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            0, 91, 0, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET)))))
        .isEmpty();
    assertThat(
            codes(
                chain(
                    "signing",
                    Optional.of(
                        new HealthSnapshot.Signing(
                            0, 90, 0, 0, Optional.empty(), Optional.empty(), SampleFacts.QUIET)))))
        .containsExactly(ConditionCode.NO_RECENT_VOTE);
  }

  @Test
  void aNodeThatIsBehindTellsHowFarHowFastAndForHowLong() {
    CatchUpMeter meter = new CatchUpMeter();
    meter.recordSample(0, 50, 0); // no peer yet
    assertThat(behind(meter.recordSample(5_000, 50, 940)).number("blocks_per_minute")).isEmpty();
    Condition gaining = behind(meter.recordSample(10_000, 100, 900));
    assertThat(gaining.number("behind_blocks")).contains(900L);
    assertThat(gaining.number("blocks_per_minute")).contains(600L);
    assertThat(gaining.number("seconds_left")).contains(113L);
    Condition losing = behind(meter.recordSample(40_000, 110, 910));
    assertThat(losing.number("blocks_per_minute")).contains(20L);
    assertThat(losing.number("seconds_left")).isEmpty();
  }

  private static Condition behind(HealthSnapshot.CatchUp now) {
    HealthSnapshot.Chain old = with(with(ALPHA, "freshness", OLD), "catchUp", now);
    return found(with(HEALTHY, "chains", List.of(old))).getFirst();
  }

  @Test
  void aVoteIsNeededOnlyWhileItCanCount() {
    assertThat(codes(SampleFacts.proposal("votingEndsHeight", 101L))).containsExactly(VOTE_NEEDED);
    assertThat(codes(SampleFacts.proposal("votingEndsHeight", 100L)))
        .containsExactly(PROPOSAL_OPEN);
    assertThat(codes(SampleFacts.proposal("canStillPass", false))).containsExactly(PROPOSAL_OPEN);
    assertThat(found(SampleFacts.causing(VOTE_NEEDED)).getFirst().nextStep())
        .contains(SampleFacts.UNVOTED.id().hex());
  }

  @Test
  void aProposalThatDropsTheBalancesSaysSo() {
    assertThat(found(SampleFacts.proposal("dropsBalances", true)).getFirst().sentence())
        .contains("drops all balances");
    assertThat(found(SampleFacts.causing(VOTE_NEEDED)).getFirst().sentence())
        .doesNotContain("drops all balances");
  }

  @Test
  void anUpgradeIsScheduledUntilItsHeight() {
    HealthSnapshot scheduled = SampleFacts.causing(UPGRADE_SCHEDULED);
    assertThat(codes(SampleFacts.upgrades("activation", Optional.of(100L)))).isEmpty();
    assertThat(codes(with(scheduled, "upgrades", with(scheduled.upgrades(), "stale", true))))
        .containsExactly(NODE_BEHIND, UPGRADE_SCHEDULED);
  }

  @Test
  void thisProcessCanBeMeasured() {
    assertThat(MachineGauges.measureHeap().limit()).isPositive();
    assertThat(MachineGauges.measureDescriptors().used()).isPositive();
  }

  private static List<ConditionCode> codes(HealthSnapshot.Chain chain) {
    return codes(with(HEALTHY, "chains", List.of(chain)));
  }

  private static String address(int validator) {
    return new Address(HEALTHY.network(), v(validator)).toString();
  }

  @Test
  void takesOnlyARotationToAKeyThatTheNodeLacksForTheft() {
    for (ChangeStatus status : List.of(ChangeStatus.SCHEDULED, ChangeStatus.EFFECTIVE)) {
      HealthSnapshot stolen = SampleFacts.changing(SampleFacts.rotation(1, 6), status, List.of());
      HealthSnapshot.Changes bothKeys =
          Records.with(stolen.changes().orElseThrow(), "held", List.of(Actors.v(1), Actors.v(6)));
      HealthSnapshot rotated = Records.with(stolen, "changes", Optional.of(bothKeys));

      assertThat(ConditionRules.evaluate(stolen, (code, subject) -> false))
          .extracting(Condition::code)
          .containsExactly(ConditionCode.KEY_STOLEN);
      assertThat(ConditionRules.evaluate(rotated, (code, subject) -> false))
          .extracting(Condition::code)
          .isSubsetOf(ConditionCode.CHANGE_PENDING);
    }
  }

  /** An upgrade takes its Yes voters out of the source committee without a validator change. */
  @Test
  void anOwnRotationIsNoTheftOnceTheValidatorHasLeftByAnUpgrade() {
    HealthSnapshot facts =
        SampleFacts.changing(SampleFacts.rotation(1, 6), ChangeStatus.EFFECTIVE, List.of());
    HealthSnapshot.Changes rotated =
        with(facts.changes().orElseThrow(), "held", List.of(v(1), v(6)));
    HealthSnapshot.Changes left =
        with(
            rotated,
            "committee",
            new ValidatorChange.Remove(v(6), Optional.empty()).applyTo(rotated.committee()));

    assertThat(codes(with(facts, "changes", Optional.of(left)))).isEmpty();
  }

  @Test
  void aMissingKeyThatTheCommitteeNamesIsReportedAtOnce() {
    HealthSnapshot.Signing own =
        new HealthSnapshot.Signing(
            100, 0, 0, 0, Optional.of(Actors.v(1)), Optional.empty(), SampleFacts.QUIET);
    assertThat(codes(chain("signing", Optional.of(own))))
        .containsExactly(ConditionCode.NOT_SIGNING);
  }

  @Test
  void onlyACommitteeThatHadAMarginCanLoseIt() {
    assertThat(codes(SampleFacts.notSigning(3))).isEmpty();
    assertThat(codes(SampleFacts.notSigning(7, v(4)))).isEmpty();
    assertThat(codes(SampleFacts.notSigning(5, v(4)))).containsExactly(ConditionCode.MARGIN_LOST);
    assertThat(found(SampleFacts.notSigning(7, v(4), v(5))).getFirst().validators())
        .containsExactly(v(4), v(5));
  }

  @Test
  void aStallNamesTheMembersBehindSlowLinks() {
    HealthSnapshot stalled = SampleFacts.stalled(List.of(), List.of());
    HealthSnapshot slow =
        with(stalled, "peers", with(stalled.peers(), "slow", SampleFacts.SLOW_LINKS));
    assertThat(found(slow).getFirst().sentence()).contains(address(3)).doesNotContain(address(2));
  }

  @Test
  void foundersAndJoinersLearnWhoHasNotAttested() {
    HealthSnapshot founder = SampleFacts.causing(ConditionCode.ATTESTATIONS_MISSING);
    List<PublicKey> absent = List.of(v(3), v(4));
    Stream<HealthSnapshot> joiners =
        Stream.of(ConditionCode.GENESIS_MISSING, ConditionCode.JOIN_INCOMPLETE)
            .map(SampleFacts::causing)
            .map(facts -> with(facts, "joining", with(facts.joining(), "unattested", absent)));

    assertThat(Stream.concat(Stream.of(founder), joiners).map(facts -> found(facts).getFirst()))
        .allSatisfy(
            one -> {
              assertThat(one.validators()).isEqualTo(absent);
              assertThat(one.sentence()).contains(address(3), address(4));
            });
    assertThat(codes(with(founder, "upgrades", with(founder.upgrades(), "height", 0L))))
        .as("before the first block")
        .isEmpty();
  }
}

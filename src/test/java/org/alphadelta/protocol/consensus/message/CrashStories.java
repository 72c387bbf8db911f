package org.alphadelta.protocol.consensus.message;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_B;
import static org.alphadelta.protocol.consensus.engine.Said.answer;
import static org.alphadelta.protocol.consensus.engine.Said.decisions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.protocol.consensus.engine.Effect;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.engine.EngineStage;
import org.alphadelta.protocol.consensus.engine.PeerIdentity;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.junit.jupiter.api.Test;

/**
 * Stories about the engine's durability: what is synced when, what is resent after a restart, and
 * when the engine stops (consensus rules 19 to 25).
 */
public class CrashStories {
  private static final Optional<Hash> VALUE_A = Optional.of(A);
  private static final Optional<Hash> NIL = Optional.empty();

  @Test
  void rule19_inputThenSignStateThenOwnMessage() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0);
    stage.order.clear();
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 1, 2);
    assertThat(stage.order).containsExactly("append input", "store", "append own");
    assertThat(stage.votesSaid()).extracting(Vote::type).containsExactly(VoteType.PRECOMMIT);
  }

  /**
   * Without the polka, its proposal in round 1 would have no effect, and with one silent member the
   * chain would stall. The earlier response has already synced its prevote.
   */
  @Test
  void rule19_aLockComesBackWithItsPolkaWhereverThePowerFails() {
    EngineStage stage = new EngineStage(4, 1).ready().hearsProposal(0, BODY_A);
    stage.hears(3, new ConsensusMessage.HeightQuery(1));
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 2);
    assertThat(stage.votesSaid()).extracting(Vote::type).contains(VoteType.PRECOMMIT);
    stage.powerLossAfterSignature().ready().doesNotStop();
    endRoundZero(stage);
    assertThat(proposals(stage))
        .extracting(p -> p.proposal().validRound())
        .contains(Optional.of(0));
    assertThat(proposals(stage)).allMatch(p -> p.polka().isPresent());
  }

  /** {@code adn signer stop} sets this mark, in the middle of a height. */
  @Test
  void aValidatorThatHasStoppedForGoodSignsNothingAndStillDecides() {
    EngineStage stage = new EngineStage(4, 1).ready().hearsProposal(0, BODY_A);
    endRoundZero(stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 2));
    assertThat(proposals(stage)).hasSize(1);
    SignRecord stopped = stage.record().withLastSignableHeight(0);
    stage.withRecord(Optional.of(stopped)).restart().ready().doesNotStop();
    stage.elapses(TimeoutKind.PROPOSE, 1).elapses(TimeoutKind.PREVOTE, 1).doesNotStop();
    stage.hearsVotes(VoteType.PRECOMMIT, 0, VALUE_A, 0, 2);
    assertThat(stage.effects()).anyMatch(Effect.Decided.class::isInstance);
    assertThat(stage.record()).isEqualTo(stopped);
  }

  /** The re-proposal may have no effect, for example if nobody has its polka any more. */
  @Test
  void rule5_theProposerOfAnOldValueHasATimerToo() {
    EngineStage stage = new EngineStage(4, 1).ready().hearsProposal(0, BODY_A);
    endRoundZero(stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 2));
    assertThat(proposals(stage)).hasSize(1);
    assertThat(stage.effects())
        .filteredOn(Effect.Schedule.class::isInstance)
        .extracting(effect -> ((Effect.Schedule) effect).timeout())
        .contains(new Timeout(1, 1, TimeoutKind.PROPOSE));
  }

  /** Ends round 0 without a decision, for a validator 1 that has precommitted A. */
  private static void endRoundZero(EngineStage stage) {
    stage
        .hearsVotes(VoteType.PRECOMMIT, 0, VALUE_A, 0)
        .hearsVotes(VoteType.PRECOMMIT, 0, NIL, 3)
        .elapses(TimeoutKind.PRECOMMIT, 0);
  }

  private static List<SignedProposal> proposals(EngineStage stage) {
    return stage.broadcasts().stream()
        .filter(m -> m instanceof ConsensusMessage.ProposalMessage)
        .map(m -> ((ConsensusMessage.ProposalMessage) m).proposal())
        .toList();
  }

  @Test
  void rule19_theLockComesBackWithItsPolkaAndItsBlock() {
    EngineStage stage = new EngineStage(4, 1).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 2, 3);
    endRoundZero(stage.powerLoss().ready());
    SignedProposal again = proposals(stage).getFirst();
    assertThat(again.proposal().validRound()).contains(0);
    assertThat(again.polka()).isPresent();
    assertThat(stage.broadcasts())
        .contains(new ConsensusMessage.ProposalMessage(again, Optional.of(BODY_A)));
  }

  @Test
  void rule19_theVotesOfOthersComeBackFromTheLog() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0).restart().ready();
    assertThat(stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 1).votesSaid())
        .extracting(Vote::type, Vote::value)
        .containsExactly(tuple(VoteType.PRECOMMIT, VALUE_A));
  }

  @Test
  void rule23_aBlockIsDurableBeforeItsPrevoteIsSigned() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage
        .hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 1)
        .hearsVotes(VoteType.PRECOMMIT, 0, VALUE_A, 0, 1);
    stage.order.clear();
    List<Vote> said = stage.start(2).hearsProposal(0, BODY_A).votesSaid();
    assertThat(said).hasSize(1);
    assertThat(stage.order)
        .filteredOn(call -> !call.startsWith("append"))
        .containsExactly("sync", "store");

    stage.powerLoss().start(2).doesNotStop();
    List<Vote> again = new ArrayList<>(stage.answers(2, 0, List.of()).doesNotStop().votesSaid());
    again.addAll(stage.answers(2, 1, List.of()).doesNotStop().votesSaid());
    again.addAll(stage.elapses(TimeoutKind.PROPOSE, 0).doesNotStop().votesSaid());
    again.addAll(stage.elapses(TimeoutKind.REPAIR, 0).doesNotStop().votesSaid());
    assertThat(again).containsOnly(said.getFirst());
  }

  @Test
  void rule20_aFailedWriteEndsSigningForGood() {
    EngineStage stage = new EngineStage(4, 3).ready();
    stage.failingDisk().elapses(TimeoutKind.PROPOSE, 0).stops("no space left");
    stage.elapses(TimeoutKind.PROPOSE, 0);
    assertThat(stage.effects()).isEmpty();
  }

  @Test
  void rule20_aSignatureThatCannotBeStoredIsNeverSent() {
    EngineStage stage = new EngineStage(4, 3).ready().failingSigningState();
    stage.elapses(TimeoutKind.PROPOSE, 0).stops("no space left");
    assertThat(((Effect.SafetyStop) stage.effects().getFirst()).storageFailure()).isPresent();
    assertThat(stage.on(new EngineInput.AskSigner()).effects()).isEmpty();
  }

  @Test
  void rule21_theSameStepTwiceGivesTheSameSignature() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    ConsensusMessage first = stage.broadcasts().getFirst();
    stage.powerLoss().ready();
    assertThat(stage.broadcasts()).contains(first);
    stage.hearsProposal(0, BODY_A);
    assertThat(stage.votesSaid()).isEmpty();
  }

  @Test
  void rule22_replaySaysNothing() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 1, 2).restart().start(1);
    assertThat(stage.broadcasts()).containsExactly(new ConsensusMessage.HeightQuery(1));
    assertThat(stage.current().view().orElseThrow().step()).isEqualTo(Step.PRECOMMIT);
  }

  /** The inputs for a precommit were synced, but the precommit was never signed. */
  @Test
  void rule22_votesDueFromTheReplayAreSentAfterTheExchange() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 1, 2);
    OwnMessage prevote = new OwnMessage.OfVote(stage.vote(VoteType.PREVOTE, 1, 0, VALUE_A, 3));
    SignRecord prevoted =
        SignRecord.initial(EngineStage.CHAIN, new ValidatorId(stage.keys.get(3)))
            .withSigned(prevote);
    stage.withRecord(Optional.of(prevoted)).restart();
    stage.logCutTo(stage.durable.size() - 1).start(1);
    assertThat(stage.votesSaid()).isEmpty();
    stage.answers(1, 0, List.of()).answers(1, 1, List.of());
    assertThat(stage.votesSaid()).extracting(Vote::type).contains(VoteType.PRECOMMIT);
  }

  @Test
  void rule23_theBuiltValueIsDurableBeforeItsProposalIsSigned() {
    EngineStage stage = new EngineStage(4, 0).start(1);
    stage.answers(1, 1, List.of()).answers(1, 2, List.of());
    assertThat(stage.effects()).contains(new Effect.BuildBlock(1, 0, true));
    stage.order.clear();
    stage.on(new EngineInput.ValueBuilt(1, 0, A, BODY_A));
    assertThat(stage.order.subList(0, 4))
        .containsExactly("append input", "sync", "store", "append own");
    assertThat(stage.broadcasts().getFirst()).isInstanceOf(ConsensusMessage.ProposalMessage.class);
  }

  @Test
  void rule24_aSignStateOneAheadIsRestoredWithItsLock() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 1, 2);
    assertThat(stage.votesSaid()).hasSize(1);
    stage.powerLoss().ready().doesNotStop();
    assertThat(stage.current().view().orElseThrow().step()).isEqualTo(Step.PRECOMMIT);
    assertThat(stage.votesSaid()).extracting(Vote::value).contains(VALUE_A);
    stage
        .hearsVotes(VoteType.PRECOMMIT, 0, NIL, 0, 1)
        .elapses(TimeoutKind.PRECOMMIT, 0)
        .hearsProposal(1, BODY_B);
    assertThat(stage.votesSaid()).extracting(Vote::value).containsExactly(NIL);
    stage.powerLoss().start(1).doesNotStop();
  }

  @Test
  void rule24_aProposerGoesOnAfterAPowerLossAtEachStep() {
    EngineStage stage =
        new EngineStage(4, 0).ready().on(new EngineInput.ValueBuilt(1, 0, A, BODY_A));
    assertThat(stage.votesSaid()).extracting(Vote::type).containsExactly(VoteType.PREVOTE);
    stage.powerLoss().ready().doesNotStop();
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 1, 2);
    assertThat(stage.votesSaid()).extracting(Vote::type).containsExactly(VoteType.PRECOMMIT);
    stage.powerLoss().ready().doesNotStop();
  }

  @Test
  void rule24_allMessagesThatTheLogLacksComeBackWithTheLock() {
    EngineStage stage = new EngineStage(4, 3).ready().hearsProposal(0, BODY_A);
    stage.hearsVotes(VoteType.PREVOTE, 0, VALUE_A, 0, 1, 2);
    assertThat(stage.logCutTo(1).powerLoss().start(1).votesSaid())
        .extracting(Vote::type, Vote::value)
        .containsExactly(tuple(VoteType.PREVOTE, VALUE_A), tuple(VoteType.PRECOMMIT, VALUE_A));
    stage.ready().hearsVotes(VoteType.PREVOTE, 1, NIL, 0, 1).hearsProposal(1, BODY_B);
    assertThat(stage.votesSaid()).extracting(Vote::value).containsOnly(NIL);
  }

  @Test
  void rule24_aSignStateAheadOfTheLedgerSignsNothingAndStillDecides() {
    EngineStage stage = new EngineStage(4, 3);
    SignRecord ahead =
        stage
            .record()
            .withSigned(new OwnMessage.OfVote(stage.vote(VoteType.PREVOTE, 7, 0, NIL, 3)));
    assertThat(stage.withRecord(Optional.of(ahead)).ready().hearsProposal(0, BODY_A).votesSaid())
        .isEmpty();
    assertThat(decisions(stage.hearsVotes(VoteType.PRECOMMIT, 0, VALUE_A, 0, 1, 2)))
        .containsExactly(A);
    assertThat(stage.record()).isEqualTo(ahead);
  }

  /** The log lacked the last message when the operator raised the watermark. */
  @Test
  void rule24_aWatermarkRaisedInsideAHeightLeavesANodeThatStarts() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    stage.hearsVotes(VoteType.PREVOTE, 0, NIL, 0, 1, 2).powerLossAfterSignature();
    stage.withRecord(
        Optional.of(stage.record().withRaisedWatermark(new Position(1, 1, SigningStep.PROPOSAL))));
    stage.restart().ready().doesNotStop().hearsVotes(VoteType.PRECOMMIT, 0, NIL, 0, 1, 2);
    stage.elapses(TimeoutKind.PRECOMMIT, 0).elapses(TimeoutKind.PROPOSE, 1);
    assertThat(stage.votesSaid()).extracting(Vote::round).containsExactly(1);
    stage.restart().start(1).doesNotStop();
    stage.powerLoss().ready().doesNotStop();
  }

  /** Returns one of two validators whose disk was lost, and whose operator resumes at height 1. */
  private static EngineStage resumed(int self) {
    EngineStage stage = new EngineStage(2, self);
    SignRecord fresh = SignRecord.initial(EngineStage.CHAIN, new ValidatorId(stage.keys.get(self)));
    return stage
        .withRecord(Optional.of(fresh.withRaisedWatermark(new Position(1, 0, SigningStep.NONE))))
        .start(1);
  }

  @Test
  void rule25_afterALostDiskTheVotesThatAPeerShowsCountAndAreNotSignedAgain() {
    EngineStage stage = resumed(1);
    SignedVote own = stage.vote(VoteType.PREVOTE, 1, 0, NIL, 1);
    stage.answers(1, 0, List.of(own, stage.vote(VoteType.PREVOTE, 1, 0, NIL, 0))).doesNotStop();
    assertThat(stage.record().watermark()).isEqualTo(new Position(1, 0, SigningStep.PREVOTE));
    assertThat(stage.hearsProposal(0, BODY_A).votesSaid())
        .extracting(Vote::type, Vote::value)
        .containsExactly(tuple(VoteType.PRECOMMIT, NIL));
    stage.powerLoss().start(1).doesNotStop();
  }

  @Test
  void rule25_afterALostDiskAProposerWhoseBlockIsGoneStillEndsTheRound() {
    EngineStage stage = resumed(0);
    SignedVote own = stage.vote(VoteType.PREVOTE, 1, 0, VALUE_A, 0);
    stage.answers(1, 1, List.of(own, stage.vote(VoteType.PREVOTE, 1, 0, VALUE_A, 1)));
    assertThat(stage.doesNotStop().effects())
        .filteredOn(Effect.Schedule.class::isInstance)
        .extracting(effect -> ((Effect.Schedule) effect).timeout())
        .contains(new Timeout(1, 0, TimeoutKind.PROPOSE));
    assertThat(stage.elapses(TimeoutKind.PROPOSE, 0).votesSaid()).isEmpty();
    assertThat(stage.elapses(TimeoutKind.PREVOTE, 0).votesSaid())
        .extracting(Vote::type)
        .containsExactly(VoteType.PRECOMMIT);
  }

  @Test
  void rule25_afterALostDiskAnOwnSignatureAtALaterHeightStillStops() {
    EngineStage stage = resumed(1);
    stage
        .on(new EngineInput.SeeOwn(stage.vote(VoteType.PRECOMMIT, 2, 0, VALUE_A, 1)))
        .stops("signer-state-behind");
  }

  @Test
  void rule25_aQueryForTheNextHeightGetsTheBufferedVotes() {
    EngineStage stage = new EngineStage(4, 3).ready();
    SignedVote own = stage.vote(VoteType.PREVOTE, 2, 4, VALUE_A, 1);
    SignedVote other = stage.vote(VoteType.PREVOTE, 2, 0, NIL, 0);
    SignedVote forged =
        new SignedVote(stage.vote(VoteType.PRECOMMIT, 2, 0, NIL, 0).vote(), own.signature());
    stage.hears(0, new ConsensusMessage.VoteMessage(other));
    stage.hears(0, new ConsensusMessage.VoteMessage(forged));
    stage.hears(0, new ConsensusMessage.VoteMessage(own));
    stage.hears(1, new ConsensusMessage.HeightQuery(2));
    assertThat(answer(stage).votes()).containsExactly(own, other);
  }

  @Test
  void rule24_aLogAheadOfTheSignStateStops() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    stage
        .withRecord(
            Optional.of(SignRecord.initial(EngineStage.CHAIN, new ValidatorId(stage.keys.get(3)))))
        .restart()
        .start(1)
        .stops("signer-state-behind");
  }

  @Test
  void rule25_nothingIsSignedBeforeMoreThanAThirdAnswered() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    assertThat(stage.broadcasts()).containsExactly(new ConsensusMessage.HeightQuery(1));
    stage.hearsProposal(0, BODY_A);
    assertThat(stage.votesSaid()).isEmpty();
    stage.answers(1, 0, List.of());
    assertThat(stage.votesSaid()).isEmpty();
    stage.answers(1, 0, List.of());
    assertThat(stage.votesSaid()).isEmpty();
    stage.answers(1, 1, List.of());
    assertThat(stage.votesSaid()).extracting(Vote::value).containsExactly(VALUE_A);
  }

  /**
   * A validator that passed a height without signing must still query its peers at the height where
   * it first signs.
   */
  @Test
  void rule25_theExchangeIsOfTheHeightThatIsSigned() {
    EngineStage stage = new EngineStage(4, 3).ready();
    stage.on(new EngineInput.HeightSynced(1)).start(2);
    assertThat(stage.broadcasts()).containsExactly(new ConsensusMessage.HeightQuery(2));
    stage.on(new EngineInput.Elapse(new Timeout(2, 0, TimeoutKind.PROPOSE)));
    assertThat(stage.votesSaid()).isEmpty();
    stage.answers(2, 0, List.of()).answers(2, 1, List.of());
    assertThat(stage.current().view().orElseThrow().exchanging()).isFalse();
    stage.on(new EngineInput.Elapse(new Timeout(2, 0, TimeoutKind.PROPOSE)));
    assertThat(stage.votesSaid()).hasSize(1);
    stage.on(new EngineInput.HeightSynced(2)).start(3);
    assertThat(stage.current().view().orElseThrow().exchanging())
        .as("it has signed since its start")
        .isFalse();
  }

  @Test
  void rule25_aQueryIsAnsweredWhileOwnAnswersAreMissing() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    stage.hears(0, new ConsensusMessage.HeightQuery(1));
    assertThat(answer(stage).height()).isEqualTo(1);
    assertThat(stage.current().view().orElseThrow().exchanging()).isTrue();
  }

  @Test
  void rule25_onlyMembersAreQueriedWhenTheyConnect() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    PeerIdentity member = new PeerIdentity("late", Optional.of(stage.keys.get(0)));
    assertThat(stage.on(new EngineInput.MeetPeer(member)).effects())
        .containsExactly(new Effect.Send(member, new ConsensusMessage.HeightQuery(1)));
    PeerIdentity outsider = new PeerIdentity("stranger", Optional.empty());
    assertThat(stage.on(new EngineInput.MeetPeer(outsider)).effects()).isEmpty();
    stage.on(new EngineInput.HeightSynced(1));
    assertThat(stage.on(new EngineInput.MeetPeer(member)).effects()).isEmpty();
  }

  @Test
  void rule25_aSoleMemberAsksNobody() {
    EngineStage stage = new EngineStage(1, 0).start(1);
    assertThat(stage.effects()).contains(new Effect.BuildBlock(1, 0, true));
    stage.on(new EngineInput.ValueBuilt(1, 0, A, BODY_A));
    assertThat(decisions(stage)).containsExactly(A);
  }

  @Test
  void rule25_aLaterSignatureOfOurOwnStops() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    stage
        .answers(1, 0, List.of(stage.vote(VoteType.PREVOTE, 1, 2, VALUE_A, 3)))
        .stops("signer-state-behind");
  }

  @Test
  void rule25_aQueryForAPastHeightGetsNoResponse() {
    EngineStage stage = new EngineStage(4, 3).start(5);
    stage.hears(1, new ConsensusMessage.HeightQuery(4));
    assertThat(stage.effects()).isEmpty();
    stage.hears(1, new ConsensusMessage.HeightQuery(6));
    assertThat(answer(stage).votes()).isEmpty();
  }

  @Test
  void rule25_anOwnSignatureInALaterCertificateStops() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    stage
        .on(new EngineInput.SeeOwn(stage.vote(VoteType.PRECOMMIT, 9, 0, VALUE_A, 3)))
        .stops("signer-state-behind");
    assertThat(stage.start(10).effects()).isEmpty();
  }

  @Test
  void rule25_ownSignaturesUpToTheSignStateAreOurs() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    assertThat(stage.record().watermark()).isEqualTo(new Position(1, 0, SigningStep.PREVOTE));
    stage.on(new EngineInput.SeeOwn(stage.vote(VoteType.PREVOTE, 1, 0, NIL, 3))).doesNotStop();
    stage
        .withRecord(
            Optional.of(
                stage.record().withRaisedWatermark(new Position(9, 3, SigningStep.PRECOMMIT))))
        .restart();
    for (long height : new long[] {1, 4, 9}) {
      stage
          .on(new EngineInput.SeeOwn(stage.vote(VoteType.PRECOMMIT, height, 3, VALUE_A, 3)))
          .doesNotStop();
    }
    stage.start(1).doesNotStop();
  }

  @Test
  void rule25_otherBytesOfOurOwnAtTheSameStepStop() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    stage
        .hears(1, new ConsensusMessage.VoteMessage(stage.vote(VoteType.PREVOTE, 1, 0, VALUE_A, 3)))
        .stops("signer-state-behind");
  }

  /**
   * The journal must not say that the validator has missed heights at which a copy may have voted.
   */
  @Test
  void rule25_aProofOfAnOldStateWithdrawsTheHeightsWithoutAVote() {
    EngineStage stage = new EngineStage(4, 3).start(5);
    VoteGaps gaps = stage.current().voteGaps().orElseThrow();
    gaps.onHeightFinished(4);
    assertThat(gaps.poll()).contains(new VoteGaps.Gap(1, 4, false));
    stage
        .on(new EngineInput.SeeOwn(stage.vote(VoteType.PRECOMMIT, 3, 0, VALUE_A, 3)))
        .stops("signer-state-behind");
    assertThat(gaps.poll()).contains(new VoteGaps.Gap(1, 0, true));
    assertThat(gaps.poll()).isEmpty();
  }

  @Test
  void rule25_aMissingSignStateStops() {
    new EngineStage(4, 3).withRecord(Optional.empty()).start(1).stops("is missing");
  }

  @Test
  void rule25_anOldSignStateStops() {
    EngineStage stage = new EngineStage(4, 3).ready().elapses(TimeoutKind.PROPOSE, 0);
    SignRecord old = stage.record();
    stage.hearsVotes(VoteType.PREVOTE, 0, NIL, 0, 1, 2);
    assertThat(stage.votesSaid()).extracting(Vote::type).contains(VoteType.PRECOMMIT);
    stage.withRecord(Optional.of(old)).restart().start(1).stops("signer-state-behind");
  }
}

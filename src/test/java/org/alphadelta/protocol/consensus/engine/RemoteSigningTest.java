package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_B;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stories about a remote signer that owns the signing state (consensus rule 31). */
class RemoteSigningTest {
  private static final Optional<Hash> VALUE = Optional.of(A);
  private static final Optional<Hash> NIL = Optional.empty();

  private enum Mood {
    PROMPT,
    AWAY,
    SLOW,
    LOSING,
    FORGING,
    REFUSING
  }

  private final EngineStage stage = new EngineStage(4, 3);
  private final List<SignRequest> asked = new ArrayList<>();
  private final List<OwnMessage> proofs = new ArrayList<>();
  private int recalls;
  private long nowMillis = -1_000_000;
  private SignRecord state = stage.record();
  private Mood mood = Mood.PROMPT;

  private final class Elsewhere implements SignerChannel {
    private boolean isInFlight;

    /**
     * Unlike a signer in the node's process, this one has not answered when the request returns.
     */
    private <T> Reply<T> later(Reply<T> reply) {
      isInFlight = true;
      return () -> {
        boolean wasInFlight = isInFlight;
        isInFlight = false;
        return wasInFlight ? Optional.empty() : reply.poll();
      };
    }

    @Override
    public Reply<SignRecord> requestSigningState(Optional<OwnMessage> seen) {
      if (mood == Mood.AWAY) {
        throw new SignerUnavailable("gone");
      }
      if (seen.filter(state::contradicts).isPresent()) {
        proofs.add(seen.orElseThrow());
        throw new SignerRefused(Rejection.of("behind", "Not signed here."));
      }
      recalls++;
      return later(() -> Optional.of(state));
    }

    @Override
    public Reply<Signature> requestSignature(SignRequest request) {
      if (mood == Mood.REFUSING) {
        throw new SignerRefused(Rejection.of("no", "No."));
      }
      asked.add(request);
      PublicKey key = stage.keys.get(mood == Mood.FORGING ? 0 : 3);
      Signature signature =
          EngineStage.sign(key, request.message().signingBytes(EngineStage.CHAIN));
      OwnMessage signed = request.toSignedMessage(signature);
      HeightMemory memory = state.memory().with(signed);
      state = state.withSigned(signed).with(request.polka().map(memory::withLock).orElse(memory));
      return later(
          () -> {
            if (mood == Mood.LOSING) {
              throw new SignerUnavailable("gone");
            }
            return mood != Mood.SLOW ? Optional.of(signature) : Optional.empty();
          });
    }

    @Override
    public Reply<Position> requestWatermark() {
      Position watermark = state.watermark();
      return () -> Optional.of(watermark);
    }

    @Override
    public void reportChainLeft() {}

    @Override
    public long nowMillis() {
      return nowMillis;
    }
  }

  private EngineStage startedWhile(Mood now) {
    mood = now;
    return stage.signingWith(Optional.of(new Elsewhere())).ready();
  }

  private EngineStage proposedWhile(Mood now) {
    return startedWhile(now).hearsProposal(0, BODY_A).doesNotStop();
  }

  private EngineStage rebuiltWhile(Mood now) {
    stage.powerLoss().logCutTo(0);
    return startedWhile(now);
  }

  /** Lets the signer answer everything, and returns the votes that the node then sends. */
  private List<Vote> answered() {
    mood = Mood.PROMPT;
    List<Vote> sent = new ArrayList<>();
    for (int turn = 0; turn < 10 && stage.current().awaitsSigner(); turn++) {
      sent.addAll(stage.on(new EngineInput.AskSigner()).doesNotStop().votesSaid());
    }
    return sent;
  }

  private Vote own(VoteType type) {
    return stage.vote(type, 1, 0, VALUE, 3).vote();
  }

  private void lockOnA() {
    proposedWhile(Mood.SLOW).hearsVotes(PREVOTE, 0, VALUE, 0, 1);
    assertThat(answered()).containsExactly(own(PREVOTE), own(PRECOMMIT));
  }

  @Test
  void storesOnlyAStub() {
    lockOnA();
    assertThat(stage.order).containsOnlyOnce("store");
    assertThat(stage.record().isRemoteSignerStub()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"AWAY", "SLOW", "REFUSING"})
  void signsWhatIsDueOnceAndInOrder(Mood before) {
    proposedWhile(before).hearsVotes(PREVOTE, 0, VALUE, 0, 1, 2);
    assertThat(answered()).containsExactly(own(PREVOTE), own(PRECOMMIT));
    assertThat(asked).hasSize(2);
    assertThat(stage.current().awaitsSigner()).isFalse();
  }

  /** Another machine has won the proposal of round 3, and this one learns that from the signer. */
  private void loseTheProposalToASibling() {
    startedWhile(Mood.PROMPT).hearsVotes(PRECOMMIT, 3, NIL, 0, 1);
    BlockProposal won = stage.proposal(3, A, 3).proposal();
    new Elsewhere().requestSignature(SignRequest.of(won, Optional.empty(), List.of()));
    stage.elapses(TimeoutKind.REPAIR, 3).on(new EngineInput.AskSigner());
  }

  @Test
  void asksItsSiblingsAndThenAnyPrevoterForTheBlockThatASiblingHasProposed() {
    loseTheProposalToASibling();
    assertThat(stage.askedFor(A)).containsExactly(stage.keys.get(3));

    assertThat(stage.hearsVotes(PREVOTE, 3, VALUE, 2).askedFor(A))
        .containsExactly(stage.keys.get(2));
  }

  @Test
  void passesOnTheBlockThatASiblingHasProposed() {
    loseTheProposalToASibling();

    assertThat(stage.hears(3, new ConsensusMessage.ValueResponse(1, A, BODY_A)).broadcasts())
        .containsExactly(
            new ConsensusMessage.ProposalMessage(stage.proposal(3, A, 3), Optional.of(BODY_A)));
  }

  @Test
  void needsNoRecallForASiblingsVoteThatItHasAskedForItself() {
    proposedWhile(Mood.SLOW);
    int before = recalls;

    stage.hearsVotes(PREVOTE, 0, VALUE, 3);

    assertThat(answered()).containsExactly(own(PREVOTE));
    assertThat(recalls).isEqualTo(before);
  }

  @Test
  void aMachineThatIsAlwaysSecondEndsItsExchangeOfVotes() {
    startedWhile(Mood.PROMPT);
    new Elsewhere().requestSignature(SignRequest.of(own(PREVOTE), Optional.empty(), List.of()));
    stage.hearsVotes(PREVOTE, 0, VALUE, 3);
    answered();

    assertThat(stage.start(2).current().view().orElseThrow().exchanging()).isFalse();
  }

  @Test
  void asksItsSiblingsAgainInAStalledRound() {
    loseTheProposalToASibling();

    assertThat(stage.hearsVotes(PREVOTE, 3, NIL, 2).askedFor(A)).isEmpty();
    assertThat(stage.elapses(TimeoutKind.REPAIR, 3).askedFor(A)).containsExactly(stage.keys.get(3));
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 8})
  void reportsOnlyTheHeightsAtWhichNoSiblingHasVotedHoweverLate(long voted) {
    stage.withSiblings();
    lockOnA();
    VoteGaps gaps = stage.start(9).current().voteGaps().orElseThrow();
    gaps.onHeightFinished(8);
    answered();
    assertThat(gaps.poll()).isEmpty();
    state = state.withSigned(new OwnMessage.OfVote(stage.vote(PREVOTE, voted, 0, VALUE, 3)));

    stage.hearsProposal(0, BODY_A);
    answered();

    assertThat(gaps.poll())
        .isEqualTo(voted < 8 ? Optional.of(new VoteGaps.Gap(6, 8, true)) : Optional.empty());
    assertThat(gaps.poll()).isEmpty();
  }

  /** Another machine gets a vote signed, and sends it to this one. */
  private void siblingVotes(VoteType type, long height) {
    SignedVote vote = stage.vote(type, height, 0, VALUE, 3);
    state = state.withSigned(new OwnMessage.OfVote(vote));
    stage.hears(3, new ConsensusMessage.VoteMessage(vote)).doesNotStop();
  }

  /** A sibling has prevoted first, and this machine's precommit is due. */
  private void waitForSiblingsPrecommit() {
    stage.withSiblings();
    startedWhile(Mood.PROMPT);
    answered();
    recalls = 0;
    siblingVotes(PREVOTE, 1);
    stage.hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, VALUE, 0, 1);
  }

  private List<Vote> answeredAfter(long millis) {
    nowMillis += millis;
    return answered();
  }

  @Test
  void passesOnTheVotesOfASiblingThatGoesFirstAndLeavesTheSignerAlone() {
    waitForSiblingsPrecommit();
    assertThat(answeredAfter(50)).isEmpty();

    siblingVotes(PRECOMMIT, 1);

    assertThat(stage.votesSaid()).containsExactly(own(PRECOMMIT));
    assertThat(stage.current().awaitsSigner()).isFalse();
    assertThat(answeredAfter(1_000)).isEmpty();
    assertThat(asked).isEmpty();
    assertThat(recalls).isZero();
  }

  @Test
  void asksForWhatStaysUnsignedAndThenGoesFirst() {
    waitForSiblingsPrecommit();

    assertThat(answeredAfter(100)).containsExactly(own(PRECOMMIT));

    stage.start(2).hearsProposal(0, BODY_A);
    assertThat(answered()).extracting(Vote::height).containsExactly(2L);
  }

  @Test
  void goesFirstAtOnceWhenTheSiblingDisconnects() {
    waitForSiblingsPrecommit();
    stage.on(new EngineInput.ForgetPeer(stage.peer(0).name()));
    assertThat(answered()).isEmpty();

    stage.on(new EngineInput.ForgetPeer(stage.peer(3).name()));

    assertThat(answered()).containsExactly(own(PRECOMMIT));
  }

  @Test
  void missesNoHeightThatTheOthersFinishWhileItWaits() {
    waitForSiblingsPrecommit();
    for (long height = 2; height <= 4; height++) {
      stage.hearsVotes(PRECOMMIT, 0, VALUE, 0, 1, 2).start(height).hearsProposal(0, BODY_A);
      assertThat(answeredAfter(20)).isEmpty();
    }

    assertThat(answeredAfter(40)).extracting(Vote::height).containsExactly(1L, 2L, 3L, 4L);
    assertThat(stage.current().voteGaps().orElseThrow().poll()).isEmpty();
  }

  @Test
  void aSiblingsVoteCountsAfterItsHeightIsDecided() {
    waitForSiblingsPrecommit();
    stage.hearsVotes(PRECOMMIT, 0, VALUE, 0, 1, 2).start(2);

    siblingVotes(PRECOMMIT, 1);

    assertThat(stage.votesSaid()).containsExactly(own(PRECOMMIT));
    answeredAfter(1_000);
    assertThat(recalls).isZero();
  }

  @Test
  void goesFirstIfItsOwnAnswerIsTheFirstAfterAll() {
    stage.withSiblings();
    startedWhile(Mood.PROMPT);
    answered();
    mood = Mood.SLOW;
    stage.hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, VALUE, 0, 1, 2, 3);
    assertThat(answered()).contains(own(PRECOMMIT));

    stage.start(2).hearsProposal(0, BODY_A);

    assertThat(answered()).extracting(Vote::height).containsExactly(2L);
  }

  @Test
  void goesFirstIfARecallBringsAVoteBeforeItsSiblingDoes() {
    waitForSiblingsPrecommit();
    state = state.withSigned(new OwnMessage.OfVote(stage.vote(PRECOMMIT, 1, 0, VALUE, 3)));
    stage.elapses(TimeoutKind.REPAIR, 0);
    answered();

    stage.start(2).hearsProposal(0, BODY_A);

    assertThat(answered()).extracting(Vote::height).containsExactly(2L);
  }

  @Test
  void recallsTheLockOfASiblingsPrecommitIfItLacksThePolka() {
    waitForSiblingsPrecommit();
    siblingVotes(PRECOMMIT, 1);
    stage.start(2);
    siblingVotes(PREVOTE, 2);
    answered();
    assertThat(recalls).isZero();

    siblingVotes(PRECOMMIT, 2);

    assertThat(recalls).isOne();
  }

  @Test
  void keepsTheLockOfASiblingThatHasDied() {
    waitForSiblingsPrecommit();
    siblingVotes(PRECOMMIT, 1);

    stage.hearsVotes(PREVOTE, 1, NIL, 0, 1).hearsProposal(1, BODY_B);

    assertThat(answeredAfter(100)).contains(stage.vote(PREVOTE, 1, 1, NIL, 3).vote());
  }

  @Test
  void showsARolledBackSignerTheSiblingsVoteBeforeItTakesOver() {
    SignRecord snapshot = state;
    waitForSiblingsPrecommit();
    state = snapshot;

    assertThat(answeredAfter(100)).isEmpty();
    assertThat(proofs).contains(new OwnMessage.OfVote(stage.vote(PREVOTE, 1, 0, VALUE, 3)));
    assertThat(asked).isEmpty();
  }

  @Test
  void showsItsSignerWithinSecondsThatASiblingSignsElsewhere() {
    SignRecord snapshot = state;
    waitForSiblingsPrecommit();
    siblingVotes(PRECOMMIT, 1);
    state = snapshot;

    nowMillis += 5_000;
    stage.start(2);

    assertThat(proofs).contains(new OwnMessage.OfVote(stage.vote(PRECOMMIT, 1, 0, VALUE, 3)));
  }

  @Test
  void waitsForNobodyWhoForgesOrOnlyForwardsItsVote() {
    stage.withSiblings();
    startedWhile(Mood.PROMPT);
    answered();
    SignedVote forged = new SignedVote(own(PREVOTE), stage.vote(PREVOTE, 1, 0, NIL, 3).signature());
    stage.hears(3, new ConsensusMessage.VoteMessage(forged)).hearsProposal(0, BODY_A);
    assertThat(answered()).containsExactly(own(PREVOTE));

    SignedVote precommit = stage.vote(PRECOMMIT, 1, 0, NIL, 3);
    state = state.withSigned(new OwnMessage.OfVote(precommit));
    stage.hears(0, new ConsensusMessage.VoteMessage(precommit));
    answered();
    stage.start(2).hearsProposal(0, BODY_A);

    assertThat(answered()).extracting(Vote::height).containsExactly(2L);
  }

  @Test
  void decidesWithoutItsSigner() {
    proposedWhile(Mood.AWAY).hearsVotes(PRECOMMIT, 0, VALUE, 0, 1, 2);
    assertThat(stage.effects()).anyMatch(effect -> effect instanceof Effect.Decided);
  }

  @Test
  void recallsAnAnswerThatWasLost() {
    proposedWhile(Mood.LOSING).on(new EngineInput.AskSigner());
    assertThat(answered()).containsExactly(own(PREVOTE));
    assertThat(asked).hasSize(1);
  }

  @Test
  void votesAtEveryHeightAlthoughTheSignerIsHeightsAway() {
    lockOnA();
    mood = Mood.SLOW;
    for (long height = 2; height <= 4; height++) {
      stage.start(height).hearsProposal(0, BODY_A).hearsVotes(PRECOMMIT, 0, VALUE, 0, 1, 2);
    }
    assertThat(answered()).extracting(Vote::height).containsExactly(2L, 3L, 4L);
  }

  @Test
  void aRebuiltNodeResendsThePrevoteThatNoPeerSaw() {
    proposedWhile(Mood.SLOW);
    assertThat(rebuiltWhile(Mood.PROMPT).votesSaid()).contains(own(PREVOTE));
    stage.elapses(TimeoutKind.PROPOSE, 0);
    assertThat(answered()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PROMPT", "AWAY"})
  void aRebuiltNodeKeepsItsLockHoweverLateItLearnsOfIt(Mood atStart) {
    lockOnA();
    rebuiltWhile(atStart).hearsVotes(PREVOTE, 1, NIL, 0, 1).hearsProposal(1, BODY_B);
    assertThat(answered()).contains(stage.vote(PREVOTE, 1, 1, NIL, 3).vote());
    stage.hearsVotes(PREVOTE, 3, NIL, 0, 1).on(new EngineInput.AskSigner());
    assertThat(stage.broadcasts())
        .anyMatch(
            sent ->
                sent instanceof ConsensusMessage.ProposalMessage again
                    && again.proposal().polka().equals(state.memory().lock()));
  }

  @Test
  void aRebuiltNodeStartsTheTimersOfTheRecalledRound() {
    startedWhile(Mood.PROMPT).hearsVotes(PREVOTE, 1, NIL, 0, 1).elapses(TimeoutKind.PROPOSE, 1);
    rebuiltWhile(Mood.AWAY);
    answered();
    assertThat(stage.effects())
        .anyMatch(
            effect -> effect instanceof Effect.Schedule timer && timer.timeout().round() == 1);
  }

  private void signerHasCommitOfA() {
    List<SignedVote> precommits =
        IntStream.of(0, 1, 3).mapToObj(voter -> stage.vote(PRECOMMIT, 1, 0, VALUE, voter)).toList();
    state =
        state
            .withSigned(new OwnMessage.OfVote(stage.vote(PREVOTE, 2, 0, NIL, 3)))
            .with(
                HeightMemory.EMPTY.forHeightAfter(
                    CommitCertificate.of(1, 0, A, Driver.toSignatures(precommits))));
  }

  @Test
  void aRebuiltNodeDecidesTheHeightThatOnlyItHadDecided() {
    signerHasCommitOfA();
    assertThat(
            startedWhile(Mood.PROMPT)
                .hears(0, new ConsensusMessage.ValueResponse(1, A, BODY_A))
                .effects())
        .anyMatch(effect -> effect instanceof Effect.Decided);
  }

  @Test
  void aRecalledCommitCountsAlthoughOneOfItsSignersHasAlsoVotedNil() {
    signerHasCommitOfA();
    proposedWhile(Mood.AWAY).hearsVotes(PRECOMMIT, 0, NIL, 0);
    answered();
    assertThat(stage.current().view().orElseThrow().decided()).isTrue();
  }

  @Test
  void aRebuiltNodeProposesNoNewBlockAgainstItsLock() {
    lockOnA();
    rebuiltWhile(Mood.AWAY)
        .hearsVotes(PREVOTE, 3, NIL, 0, 1)
        .on(new EngineInput.ValueBuilt(1, 3, EngineStage.B, BODY_B));
    answered();
    assertThat(asked).allMatch(request -> request.vote().isPresent());
  }

  @Test
  void aRebuiltNodeResendsNoProposalWithoutItsPolka() {
    BlockProposal again = new BlockProposal(1, 3, A, Optional.of(0), own(PREVOTE).validator());
    new Elsewhere().requestSignature(SignRequest.of(again, Optional.empty(), List.of()));
    startedWhile(Mood.AWAY);
    answered();
    assertThat(stage.broadcasts())
        .noneMatch(sent -> sent instanceof ConsensusMessage.ProposalMessage);
  }

  @Test
  void showsTheSignerASignatureThatItHasNotMadeAndRunsOn() {
    startedWhile(Mood.PROMPT);
    state = state.withSigned(new OwnMessage.OfVote(stage.vote(PREVOTE, 1, 0, VALUE, 3)));
    stage.hearsVotes(PREVOTE, 0, VALUE, 3).doesNotStop();
    answered();
    assertThat(proofs).isEmpty();
    stage.hearsVotes(PRECOMMIT, 0, VALUE, 3).doesNotStop();
    assertThat(proofs).contains(new OwnMessage.OfVote(stage.vote(PRECOMMIT, 1, 0, VALUE, 3)));
  }

  @Test
  void showsARolledBackSignerItsLastSignatureBeforeAskingForAnother() {
    SignRecord snapshot = state;
    lockOnA();
    state = snapshot;
    stage.elapses(TimeoutKind.REPAIR, 0);
    assertThat(answered()).isEmpty();
    assertThat(proofs).contains(new OwnMessage.OfVote(stage.vote(PRECOMMIT, 1, 0, VALUE, 3)));
    assertThat(asked).hasSize(2);
  }

  @Test
  void recallsOnceMoreWhenItsKeyHasLeft() {
    lockOnA();
    int before = recalls;
    stage.on(
        new EngineInput.StartHeight(
            2, Committee.of(List.of(new Member(stage.keys.getFirst(), Role.GOVERNOR))), 0));
    answered();
    assertThat(recalls).isEqualTo(before + 1);
  }

  @Test
  void asksForNothingAtAHeightThatTheSignerKnowsToBeFinal() {
    signerHasCommitOfA();
    state = stage.record().with(state.memory());
    startedWhile(Mood.PROMPT).elapses(TimeoutKind.PROPOSE, 0);
    assertThat(answered()).isEmpty();
    assertThat(asked).isEmpty();
  }

  @Test
  void withholdsAnAnswerThatAnotherKeyHasSigned() {
    proposedWhile(Mood.FORGING).on(new EngineInput.AskSigner());
    assertThat(asked).hasSize(1);
    assertThat(stage.votesSaid()).isEmpty();
    assertThat(stage.effects())
        .contains(new Effect.Withheld(ConsensusRejections.badSignature(stage.keys.get(3))));
  }

  @Test
  void aRebuiltNodeWithholdsWhatItsPeersWouldRefuse() {
    PublicKey self = stage.keys.get(3);
    BlockProposal outOfTurn = new BlockProposal(1, 0, A, Optional.empty(), self);
    Signature signature = EngineStage.sign(self, outOfTurn.signingBytes(EngineStage.CHAIN));
    List<VoteSignature> alone = Driver.toSignatures(List.of(stage.vote(PREVOTE, 1, 0, VALUE, 0)));
    state =
        state.with(
            new HeightMemory(
                List.of(
                    new OwnMessage.OfProposal(outOfTurn, signature),
                    new OwnMessage.OfVote(new SignedVote(own(PREVOTE), signature))),
                Optional.of(PolkaCertificate.of(1, 0, A, alone)),
                List.of(new SignedVote(stage.vote(PREVOTE, 1, 0, VALUE, 1).vote(), signature)),
                Optional.of(CommitCertificate.of(1, 0, A, alone))));
    startedWhile(Mood.PROMPT);
    assertThat(stage.broadcasts()).allMatch(ConsensusMessage.HeightQuery.class::isInstance);
    assertThat(stage.effects())
        .filteredOn(Effect.Withheld.class::isInstance)
        .extracting(effect -> ((Effect.Withheld) effect).reason().code())
        .containsExactly(
            "certificate-too-little-weight",
            "certificate-too-little-weight",
            "not-the-proposer",
            ConsensusRejections.badSignature(self).code(),
            ConsensusRejections.badSignature(self).code());
  }

  /** No peer sends anything, because a peer's own query would also make the node ask again. */
  @Test
  void aRebuiltNodeRepeatsALostQueryInTheRecalledRound() {
    startedWhile(Mood.PROMPT).hearsVotes(PREVOTE, 1, NIL, 0, 1).elapses(TimeoutKind.PROPOSE, 1);
    stage.powerLoss().logCutTo(0).signingWith(Optional.of(new Elsewhere())).start(1);
    assertThat(stage.effects())
        .anyMatch(
            effect ->
                effect instanceof Effect.Schedule timer
                    && timer.timeout().equals(new Timeout(1, 1, TimeoutKind.REPAIR)));
    assertThat(stage.elapses(TimeoutKind.REPAIR, 1).broadcasts())
        .contains(new ConsensusMessage.HeightQuery(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSignerThatReturnsAfterManyRoundsGetsOnlyRecentProvenRequests(boolean restart) {
    startedWhile(Mood.AWAY);
    for (int round = 0; round < 40; round++) {
      stage
          .elapses(TimeoutKind.PROPOSE, round)
          .hearsVotes(PRECOMMIT, round, NIL, 0, 1, 2)
          .elapses(TimeoutKind.PRECOMMIT, round);
    }
    if (restart) {
      stage.powerLoss().ready();
    }
    assertThat(answered()).extracting(Vote::round).endsWith(37, 38, 39);
    assertThat(asked)
        .hasSize(restart ? 3 : 9)
        .allMatch(request -> request.roundVotes().size() == 3);
  }

  @Test
  void aRebuiltNodeRecallsOnlyItsLockFromAForgottenRound() {
    lockOnA();
    rebuiltWhile(Mood.AWAY).hearsVotes(PREVOTE, 100, NIL, 0, 1);
    assertThat(answered()).containsExactly(own(PRECOMMIT));
    assertThat(
            stage.hearsVotes(PREVOTE, 200, NIL, 0, 1).elapses(TimeoutKind.REPAIR, 200).broadcasts())
        .contains(new ConsensusMessage.PolkaMessage(state.memory().lock().orElseThrow()));
    assertThat(answered()).isEmpty();
  }

  /** How the log of a locked validator comes to lack its lock. */
  private enum Loss {
    /** A node that restarts after a power cut has only the synced entries. */
    POWER_CUT_OR_TAKEOVER,
    RESTORED_LOG,
    EMPTY_LOG
  }

  private static Bytes fullBlock(int number) {
    return Bytes.of(ByteBuffer.allocate(BodyRetention.BLOCK_BYTES).putInt(number).array());
  }

  private boolean holds(Bytes body) {
    return stage
        .hears(2, new ConsensusMessage.ValueRequest(1, Sha256.plain(body)))
        .effects()
        .stream()
        .anyMatch(Effect.Send.class::isInstance);
  }

  /** Returns the sizes of the blocks that a replay of the log would hold. */
  private List<Integer> loggedBlocks() {
    Map<Hash, Integer> sizes = new HashMap<>();
    for (LogEntry entry : Iterables.concat(stage.durable, stage.buffered)) {
      switch (entry) {
        case LogEntry.BodyReceived e -> sizes.put(e.value(), e.body().length());
        case LogEntry.Built e -> sizes.put(e.value(), e.body().length());
        case LogEntry.BodyDropped e -> sizes.remove(e.value());
        default -> {}
      }
    }
    return List.copyOf(sizes.values());
  }

  /** Every round has a new block. Validator 1 precommits it, so that it outranks older blocks. */
  private void attack(int fromRound, int toRound, IntFunction<Bytes> blocks) {
    for (int round = fromRound; round <= toRound; round++) {
      Bytes body = blocks.apply(round);
      Optional<Hash> value = Optional.of(Sha256.plain(body));
      stage.hearsVotes(PREVOTE, round, value, 0, 1);
      if (round % 4 == 3) {
        stage.on(new EngineInput.ValueBuilt(1, round, value.orElseThrow(), body));
      } else {
        stage.hearsProposal(round, body);
      }
      stage.hearsVotes(PRECOMMIT, round, value, 1).doesNotStop();
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("campaign")
  void keepsTheBlockOfALockThatOnlyItsAbsentSignerKnows(Loss loss) {
    Bytes locked = fullBlock(0);
    Optional<Hash> value = Optional.of(Sha256.plain(locked));
    startedWhile(Mood.PROMPT).hearsProposal(0, locked);
    int backup = stage.durable.size();
    stage.hearsVotes(PREVOTE, 0, value, 0, 1);
    assertThat(state.memory().lock().map(PolkaCertificate::value)).isEqualTo(value);

    switch (loss) {
      case POWER_CUT_OR_TAKEOVER -> stage.powerLoss();
      case RESTORED_LOG -> stage.restart().logCutTo(backup);
      case EMPTY_LOG -> stage.restart().logCutTo(0);
    }
    startedWhile(Mood.AWAY);
    if (loss == Loss.EMPTY_LOG) {
      stage.hearsProposal(0, locked); // its last other holder sends it once more
    }
    attack(1, 7, RemoteSigningTest::fullBlock);
    assertThat(loggedBlocks()).hasSizeLessThanOrEqualTo(5);
    stage.powerLoss().ready();
    attack(8, 10, RemoteSigningTest::fullBlock);
    assertThat(holds(locked)).isTrue();
    assertThat(loggedBlocks()).hasSize(5);

    answered();
    assertThat(loggedBlocks()).hasSizeLessThan(4);
    stage.hearsVotes(PREVOTE, 11, value, 0, 1);
    answered();
    stage.hearsVotes(PRECOMMIT, 11, value, 0, 1);
    assertThat(Said.decisions(stage)).containsExactly(value.orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsTheSignersBlockAfterALaterLockThatWasNeverSigned(boolean logLacksTheFirst) {
    Bytes locked = fullBlock(0);
    startedWhile(Mood.PROMPT)
        .hearsProposal(0, locked)
        .hearsVotes(PREVOTE, 0, Optional.of(Sha256.plain(locked)), 0, 1);
    if (!logLacksTheFirst) {
      stage.restart();
    }
    stage.powerLoss();
    startedWhile(Mood.AWAY)
        .hearsVotes(PREVOTE, 1, Optional.of(EngineStage.B), 0, 1, 2)
        .hearsProposal(1, BODY_B)
        .hearsVotes(PREVOTE, 20, NIL, 0, 1, 2)
        .elapses(TimeoutKind.PROPOSE, 20);
    answered();
    assertThat(state.memory().lock().orElseThrow().round()).isZero();

    for (int round = 21; round <= 22; round++) {
      attack(round, round, RemoteSigningTest::fullBlock);
      stage.hearsVotes(PREVOTE, round, NIL, 2);
    }
    stage.hearsVotes(PREVOTE, 24, NIL, 0, 1);
    assertThat(holds(locked)).isTrue();
    assertThat(holds(BODY_B)).isTrue();
  }

  @Test
  void decidesWithoutItsSignerAlthoughItHasNoRoomLeft() {
    startedWhile(Mood.AWAY);
    attack(0, 7, RemoteSigningTest::fullBlock);
    stage.hearsVotes(PREVOTE, 8, VALUE, 0, 1, 2).hearsProposal(8, BODY_A);
    assertThat(holds(BODY_A)).isFalse();
    assertThat(stage.elapses(TimeoutKind.REPAIR, 8).askedFor(A)).isEmpty();

    assertThat(stage.hearsVotes(PRECOMMIT, 8, VALUE, 0, 1, 2).askedFor(A)).hasSize(1);
    stage
        .hears(0, new ConsensusMessage.ValueResponse(1, A, BODY_A))
        .on(new EngineInput.ValueValidated(1, A, Optional.empty()));
    assertThat(Said.decisions(stage)).containsExactly(A);
  }

  @Test
  void fetchesTheLockedBlockForWhichItHadNoRoomOnceItsSignerIsBack() {
    lockOnA();
    rebuiltWhile(Mood.AWAY);
    attack(1, 6, RemoteSigningTest::fullBlock);
    mood = Mood.SLOW;
    for (int turn = 0; turn < 3; turn++) {
      assertThat(stage.on(new EngineInput.AskSigner()).askedFor(A)).isEmpty();
    }
    mood = Mood.PROMPT;
    assertThat(stage.on(new EngineInput.AskSigner()).askedFor(A))
        .as("its siblings, and one other holder")
        .hasSize(2)
        .containsOnlyOnce(stage.keys.get(3));
  }

  @ParameterizedTest
  @EnumSource(names = {"AWAY", "SLOW", "REFUSING"})
  @Tag("campaign")
  void votesForAProposalThatFoundNoRoomOnceItsSignerAnswers(Mood before) {
    startedWhile(before);
    attack(0, 11, RemoteSigningTest::fullBlock);
    stage.hearsVotes(PREVOTE, 12, VALUE, 0, 1).hearsProposal(12, BODY_A);
    assertThat(holds(BODY_A)).isFalse();

    answered();
    stage
        .hears(0, new ConsensusMessage.ValueResponse(1, A, BODY_A))
        .on(new EngineInput.ValueValidated(1, A, Optional.empty()));
    answered();
    assertThat(asked.stream().flatMap(request -> request.vote().stream()))
        .contains(stage.vote(PRECOMMIT, 1, 12, VALUE, 3).vote());
  }

  @Test
  void smallBlocksDoNotPileUpWhileTheSignerIsAway() {
    startedWhile(Mood.AWAY);
    attack(0, 420, round -> Bytes.utf8("block " + round));
    assertThat(loggedBlocks()).hasSizeLessThanOrEqualTo(400);
  }
}

package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.B;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_B;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests consensus rules 33 to 35 on validator 3 of four. */
class LongHeightTest {
  private static final Optional<Hash> NIL = Optional.empty();

  private final EngineStage stage = new EngineStage(4, 3).ready();

  @Test
  @Tag("campaign")
  void keepsItsLockAndLittleElseThroughAThousandRounds() {
    stage.hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, Optional.of(A), 0, 1);
    fail(0);
    for (int round = 1; round < 1_003; round++) {
      if (round % 4 != 3) {
        assertThat(stage.hearsProposal(round, Bytes.utf8("block " + round)).votesSaid())
            .extracting(Vote::value)
            .containsExactly(NIL);
      }
      fail(round);
      assertThat(log().size()).isLessThan(150);
      if (round % 37 == 0) {
        stage.powerLoss().ready().doesNotStop();
        fail(round);
      }
    }
    assertThat(stage.broadcasts()).contains(reproposal(1_003, 0, BODY_A));
    var answer = Said.answer(stage.hears(0, new ConsensusMessage.HeightQuery(1)));
    assertThat(answer.votes()).hasSizeLessThan(8 * 8);
    assertThat(answer.proposals()).hasSizeLessThanOrEqualTo(8);
    stage
        .hearsVotes(PREVOTE, 1_003, Optional.of(A), 0, 1)
        .hearsVotes(PRECOMMIT, 1_003, Optional.of(A), 0, 1);
    assertThat(Said.decisions(stage)).containsExactly(A);
  }

  @Test
  void keepsAValidValueThatIsNotTheLockOrTheLastPolka() {
    stage.hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, Optional.of(A), 0, 1);
    skipTo(20).hears(0, new ConsensusMessage.PolkaMessage(polka(1, B)));
    supply(BODY_B)
        .hears(0, new ConsensusMessage.PolkaMessage(polka(2, Sha256.plain(Bytes.utf8("lost")))));
    skipTo(40).powerLoss().ready();
    assertThat(skipTo(43).broadcasts()).contains(reproposal(43, 1, BODY_B));
    assertThat(held(List.of(BODY_A))).containsExactly(0);
  }

  @Test
  void aLonePrecommitDoesNotPushOutABlockWithMorePrevotes() {
    Bytes full = Bytes.of(new byte[ConsensusMessage.MAX_BODY_BYTES]);
    stage
        .hearsProposal(0, BODY_A)
        .hearsVotes(PREVOTE, 0, Optional.of(A), 2)
        .hearsVotes(PRECOMMIT, 0, Optional.of(A), 2);
    skipTo(1).hearsProposal(1, full).hearsVotes(PRECOMMIT, 1, Optional.of(Sha256.plain(full)), 1);
    skipTo(2);
    assertThat(held(List.of(BODY_A, full))).containsExactly(0);
  }

  @Test
  void decidesAForgottenRound() {
    stage.hearsProposal(0, BODY_A).hearsVotes(PRECOMMIT, 0, Optional.of(A), 0);
    skipTo(100).powerLoss().ready().hearsVotes(PRECOMMIT, 0, Optional.of(A), 1, 2);
    assertThat(Said.decisions(stage)).containsExactly(A);
  }

  @Test
  void fetchesTheBlockOfAForgottenRoundThatIsDecided() {
    assertThat(skipTo(100).hearsVotes(PRECOMMIT, 0, Optional.of(A), 0, 1, 2).askedFor(A))
        .hasSize(1);
    stage.hearsVotes(PRECOMMIT, 1, Optional.of(B), 0);
    skipTo(200);
    assertThat(Said.decisions(supply(BODY_A))).containsExactly(A);
  }

  @Test
  void prevotesAReproposalWithAForgottenPolkaThatAnotherMemberHasRemoved() {
    skipTo(100).hears(0, new ConsensusMessage.PolkaMessage(polka(2, B)));
    stage
        .hears(
            1,
            new ConsensusMessage.ProposalMessage(
                stage.proposedAgain(100, A, 1, 0), Optional.empty()))
        .hears(0, reproposal(100, 1, BODY_A));
    assertThat(supply(BODY_A).votesSaid()).extracting(Vote::value).containsExactly(Optional.of(A));
  }

  @Test
  void showsTheLastVoteOfAValidatorThatLeftLongAgo() {
    stage.hearsVotes(PREVOTE, 0, NIL, 2).hearsVotes(PREVOTE, 1, NIL, 2);
    assertThat(Said.answer(skipTo(100).hears(2, new ConsensusMessage.HeightQuery(1))).votes())
        .hasSize(3)
        .contains(stage.vote(PREVOTE, 1, 1, NIL, 2));
  }

  @Test
  void aMemberCannotRefillForgottenRounds() {
    skipTo(100).hears(0, new ConsensusMessage.PolkaMessage(polka(90, B)));
    for (int round = 0; round < 90; round += 4) {
      stage
          .hearsProposal(round, BODY_A)
          .hearsVotes(PREVOTE, round + 1, NIL, 0)
          .hearsVotes(PRECOMMIT, round, Optional.of(A), 0)
          .hears(0, new ConsensusMessage.PolkaMessage(polka(round, A)));
    }
    var answer = Said.answer(stage.hears(0, new ConsensusMessage.HeightQuery(1)));
    assertThat(answer.votes())
        .extracting(signed -> signed.vote().round())
        .containsExactly(100, 100, 88);
    assertThat(answer.proposals()).isEmpty();
    assertThat(answer.polkas()).containsExactly(polka(90, B));
  }

  @Test
  void theMessagesThatALogLacksAfterACheckpointComeBackFromTheSigner() {
    IntStream.range(0, 8).forEach(this::fail);
    int checkpoint = stage.durable.size();
    fail(8);
    assertThat(stage.logCutTo(checkpoint).powerLoss().start(1).votesSaid())
        .extracting(vote -> vote.round() + " " + vote.type())
        .endsWith("8 " + PREVOTE, "8 " + PRECOMMIT);
  }

  @Test
  void equivocatingProposersLeaveTwoFullBlocksAndOneIsValidated() {
    List<Bytes> blocks =
        IntStream.range(0, 4)
            .mapToObj(i -> Bytes.of(new byte[BlockLimits.MAX_BLOCK_BYTES - i]))
            .toList();
    for (int i = 0; i < blocks.size(); i++) {
      stage.hears(
          i / 2,
          new ConsensusMessage.ProposalMessage(
              stage.proposal(i / 2, Sha256.plain(blocks.get(i)), i / 2),
              Optional.of(blocks.get(i))));
      assertThat(stage.effects())
          .filteredOn(Effect.ValidateBlock.class::isInstance)
          .hasSize(i == 0 ? 1 : 0);
    }
    assertThat(held(blocks)).containsExactly(0, 2);
    assertThat(stage.order).doesNotContain("replace");

    stage
        .restart()
        .ready()
        .hearsVotes(PREVOTE, 0, Optional.of(Sha256.plain(blocks.get(1))), 0, 1, 2);
    supply(blocks.get(1));
    assertThat(held(blocks)).containsExactly(0, 1, 2);
    assertThat(log().stream().filter(LogEntry.BodyReceived.class::isInstance).count())
        .as("the fourth body has caused a checkpoint")
        .isEqualTo(3);
  }

  @Test
  void ignoresABodyThatIsTooLargeToBeValid() {
    Bytes large = Bytes.of(new byte[BodyRetention.BLOCK_BYTES + 1]);
    stage.hearsProposal(0, large);
    assertThat(held(List.of(large))).isEmpty();
  }

  @Test
  void keepsABlockOnWhichAnotherMemberIsLocked() {
    stage
        .hearsProposal(0, BODY_A)
        .hearsVotes(PRECOMMIT, 0, Optional.of(A), 2)
        .hearsProposal(1, BODY_B);
    skipTo(100).powerLoss().ready();
    assertThat(held(List.of(BODY_A, BODY_B))).containsExactly(0);
  }

  /** A node that restarts has just these entries, and the signing state. */
  @Test
  void keepsTheLockedBlockIfNothingAfterItsPrecommitBecameDurable() {
    Bytes full = Bytes.of(new byte[BodyRetention.BLOCK_BYTES]);
    stage.hearsProposal(0, BODY_A).hearsVotes(PREVOTE, 0, Optional.of(A), 0, 1);
    stage
        .powerLossAfterSignature()
        .ready()
        .hearsVotes(PREVOTE, 1, Optional.of(Sha256.plain(full)), 0, 1);
    stage.hearsProposal(1, full).hearsVotes(PRECOMMIT, 1, Optional.of(Sha256.plain(full)), 1);
    skipTo(20);
    assertThat(held(List.of(BODY_A, full))).containsExactly(0, 1);
  }

  private void fail(int round) {
    stage
        .elapses(TimeoutKind.PROPOSE, round)
        .hearsVotes(PREVOTE, round, NIL, 0, 1, 2)
        .hearsVotes(PRECOMMIT, round, NIL, 0, 1, 2)
        .elapses(TimeoutKind.PRECOMMIT, round);
  }

  private EngineStage skipTo(int round) {
    return stage.hearsVotes(PREVOTE, round, NIL, 0, 1);
  }

  private EngineStage supply(Bytes body) {
    Hash value = Sha256.plain(body);
    return stage
        .hears(0, new ConsensusMessage.ValueResponse(1, value, body))
        .on(new EngineInput.ValueValidated(1, value, Optional.empty()));
  }

  /** Returns the positions of the bodies that the engine serves. */
  private List<Integer> held(List<Bytes> bodies) {
    return IntStream.range(0, bodies.size())
        .filter(
            i ->
                !stage
                    .hears(2, new ConsensusMessage.ValueRequest(1, Sha256.plain(bodies.get(i))))
                    .effects()
                    .isEmpty())
        .boxed()
        .toList();
  }

  private List<LogEntry> log() {
    return Stream.concat(stage.durable.stream(), stage.buffered.stream()).toList();
  }

  private PolkaCertificate polka(int round, Hash value) {
    IntStream voters = IntStream.of(0, 1, round == 0 ? 3 : 2);
    return PolkaCertificate.of(
        1,
        round,
        value,
        Driver.toSignatures(
            voters.mapToObj(i -> stage.vote(PREVOTE, 1, round, Optional.of(value), i)).toList()));
  }

  private ConsensusMessage reproposal(int round, int validRound, Bytes body) {
    Hash value = Sha256.plain(body);
    SignedProposal plain = stage.proposedAgain(round, value, validRound, round % 4);
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(
            plain.proposal(), plain.signature(), Optional.of(polka(validRound, value))),
        Optional.of(body));
  }
}

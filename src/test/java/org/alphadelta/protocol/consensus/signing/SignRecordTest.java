package org.alphadelta.protocol.consensus.signing;

import static org.alphadelta.protocol.consensus.message.DriverStage.A;
import static org.alphadelta.protocol.consensus.message.DriverStage.B;
import static org.alphadelta.protocol.consensus.message.DriverStage.NIL;
import static org.alphadelta.protocol.consensus.message.DriverStage.VALUE_A;
import static org.alphadelta.protocol.consensus.message.DriverStage.VALUE_B;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.protocol.consensus.engine.EngineStage;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.KeeperTraces;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Table tests of what a key may sign, given what it has already signed (consensus rules 21, 24 and
 * 28).
 */
class SignRecordTest {
  private static final PublicKey KEY = KeeperTraces.key("signer");
  private static final PublicKey OTHER = KeeperTraces.key("another");
  private static final Signature SIGNATURE = EngineStage.sign(KEY, Bytes.utf8("any"));

  private static final SignRecord FRESH =
      SignRecord.initial(EngineStage.CHAIN, new ValidatorId(KEY));

  /** A signing state after a prevote for A in round 2 of height 5. */
  private static final SignRecord PREVOTED = FRESH.withSigned(vote(PREVOTE, 5, 2, VALUE_A));

  static Stream<Arguments> table() {
    OwnMessage prevote = vote(PREVOTE, 5, 2, VALUE_A);
    SignRecord proposed = FRESH.withSigned(proposal(5, 2, A));
    SignRecord markedAt5 = PREVOTED.withLastSignableHeight(5);
    SignRecord markedAt6 = PREVOTED.withLastSignableHeight(6);
    String below = "sign-below-watermark";
    String differs = "sign-other-content";
    String past = "sign-past-mark";
    String foreign = "sign-second-key";
    return Stream.of(
        row("a first proposal", FRESH, proposal(1, 0, A), "fresh"),
        row("a first precommit anywhere", FRESH, vote(PRECOMMIT, 9, 4, NIL), "fresh"),

        // Positions are ordered by height, then round, then step.
        row("a lower height", PREVOTED, vote(PRECOMMIT, 4, 9, VALUE_A), below),
        row("a lower round", PREVOTED, vote(PRECOMMIT, 5, 1, VALUE_A), below),
        row("an earlier step", PREVOTED, proposal(5, 2, A), below),
        row("the next step", PREVOTED, vote(PRECOMMIT, 5, 2, VALUE_A), "fresh"),
        row("the next round", PREVOTED, proposal(5, 3, A), "fresh"),
        row("the next height", PREVOTED, proposal(6, 0, A), "fresh"),

        // At the same step, only the same message may be signed again.
        row("the same vote", PREVOTED, prevote, "repeat"),
        row("the vote for another value", PREVOTED, vote(PREVOTE, 5, 2, VALUE_B), differs),
        row("the vote for nil", PREVOTED, vote(PREVOTE, 5, 2, NIL), differs),
        row("the same proposal", proposed, proposal(5, 2, A), "repeat"),
        row("the proposal of another value", proposed, proposal(5, 2, B), differs),
        row("the proposal with another valid round", proposed, again(5, 2, A, 1), differs),

        // A raised watermark has no message to repeat.
        row("below a raised watermark", raised(), vote(PREVOTE, 7, 0, VALUE_A), below),
        row("at a raised watermark", raised(), vote(PRECOMMIT, 7, 0, VALUE_A), below),
        row("above a raised watermark", raised(), proposal(7, 1, A), "fresh"),

        // The last signable height itself may still be signed.
        row("at the mark", markedAt6, vote(PRECOMMIT, 6, 8, VALUE_A), "fresh"),
        row("one height above the mark", markedAt6, proposal(7, 0, A), past),
        row("at a mark on the current height", markedAt5, vote(PRECOMMIT, 5, 2, VALUE_A), "fresh"),
        row("at the mark, again", markedAt5, prevote, "repeat"),
        row("above a mark on the current height", markedAt5, proposal(6, 0, A), past),
        row("a mark below the watermark", PREVOTED.withLastSignableHeight(4), prevote, past),
        row(
            "a mark before the first height",
            FRESH.withLastSignableHeight(0),
            proposal(1, 0, A),
            "sign-barred"),
        row(
            "signing disabled",
            FRESH.withRaisedWatermark(Position.SIGNING_DISABLED),
            proposal(1, 0, A),
            "sign-barred"),
        row("far above the mark", markedAt6, vote(PREVOTE, Long.MAX_VALUE, 0, NIL), past),

        // A last signable height can only be lowered.
        row("a higher second mark", markedAt6.withLastSignableHeight(8), proposal(7, 0, A), past),
        row(
            "a lower second mark",
            PREVOTED.withLastSignableHeight(8).withLastSignableHeight(6),
            proposal(7, 0, A),
            past),

        // All keys of a validator share the watermark, and no height is signed with two of them.
        row("a later key at the next height", PREVOTED, vote(PREVOTE, 6, 0, NIL, OTHER), "fresh"),
        row("a later key in a later round", PREVOTED, vote(PREVOTE, 5, 3, NIL, OTHER), foreign),
        row("a later key at the same step", PREVOTED, vote(PREVOTE, 5, 2, VALUE_A, OTHER), foreign),
        row("a later key at a lower height", PREVOTED, vote(PREVOTE, 4, 0, NIL, OTHER), below),
        row("a later key above the mark", markedAt5, vote(PREVOTE, 9, 2, NIL, OTHER), past));
  }

  @ParameterizedTest(name = "{0}: {3}")
  @MethodSource("table")
  void decidesEachSigningRequest(
      String what, SignRecord record, OwnMessage wanted, String expected) {
    SigningVerdict verdict = record.checkSigning(wanted);
    assertThat(word(verdict)).isEqualTo(expected);
    if (verdict instanceof SigningVerdict.Repeat(Signature again)) {
      assertThat(again).isEqualTo(record.last().orElseThrow().signature());
    }
    if (expected.equals("fresh")) {
      SignRecord after = record.withSigned(wanted);
      assertThat(after.watermark()).isEqualTo(wanted.position());
      assertThat(after.last()).contains(wanted);
      assertThat(after.lastHeight()).isEqualTo(record.lastHeight());
    } else {
      assertThatIllegalStateException().isThrownBy(() -> record.withSigned(wanted));
    }
  }

  @Test
  void countsTheMessagesOfItsHeight() {
    SignRecord twice = PREVOTED.withSigned(vote(PRECOMMIT, 5, 2, VALUE_A));
    assertThat(PREVOTED.ordinal()).isEqualTo(1);
    assertThat(twice.ordinal()).isEqualTo(2);
    assertThat(twice.withSigned(proposal(6, 0, A)).ordinal()).isEqualTo(1);
  }

  /**
   * A signature contradicts the record if it is above the watermark, or at the watermark with
   * different content.
   */
  @Test
  void isContradictedByWhatItHasNotSigned() {
    assertThat(PREVOTED.contradicts(vote(PRECOMMIT, 5, 2, VALUE_A))).isTrue();
    assertThat(PREVOTED.contradicts(vote(PREVOTE, 5, 2, VALUE_B))).isTrue();
    assertThat(PREVOTED.contradicts(vote(PREVOTE, 5, 2, VALUE_A))).isFalse();
    assertThat(PREVOTED.contradicts(vote(PRECOMMIT, 5, 1, VALUE_B))).isFalse();
    assertThat(raised().contradicts(vote(PRECOMMIT, 7, 0, VALUE_A))).isFalse();
  }

  @Test
  void aWatermarkOnlyRises() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PREVOTED.withRaisedWatermark(PREVOTED.watermark()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PREVOTED.withRaisedWatermark(new Position(5, 2, SigningStep.PROPOSAL)));
    assertThat(PREVOTED.withRaisedWatermark(new Position(5, 2, SigningStep.PRECOMMIT)).ordinal())
        .isEqualTo(PREVOTED.ordinal());
    assertThat(raised().ordinal()).isZero();
  }

  @Test
  void tellsARaisedWatermarkFromASignedOneAndFromAStub() {
    assertThat(raised().isWatermarkRaisedByOperator()).isTrue();
    assertThat(List.of(FRESH, PREVOTED, PREVOTED.toRemoteSignerStub()))
        .noneMatch(SignRecord::isWatermarkRaisedByOperator);
    assertThat(PREVOTED.toRemoteSignerStub().isRemoteSignerStub()).isTrue();
    assertThat(raised().isRemoteSignerStub()).isFalse();
  }

  @Test
  void saysWhereInAHeightTheWatermarkWasRaised() {
    assertThat(raised().isWatermarkRaisedWithinHeight(7)).isTrue();
    assertThat(raised().isWatermarkRaisedWithinHeight(8)).isFalse();
    assertThat(PREVOTED.isWatermarkRaisedWithinHeight(5)).isFalse();
    assertThat(FRESH.covering(7).isWatermarkRaisedWithinHeight(7)).isFalse();
  }

  @Test
  void coveringBarsWholeHeightsAndLowersNothing() {
    SignRecord covered = FRESH.covering(1);
    assertThat(word(covered.checkSigning(vote(PRECOMMIT, 1, 99, NIL))))
        .isEqualTo("sign-below-watermark");
    assertThat(word(covered.checkSigning(proposal(2, 0, A)))).isEqualTo("fresh");
    assertThat(covered.covering(1)).isEqualTo(covered);
    assertThat(PREVOTED.covering(4)).isEqualTo(PREVOTED);
    assertThat(FRESH.covering(0)).isEqualTo(FRESH);
  }

  @Test
  void refusesAStateThatContradictsItself() {
    Position at = PREVOTED.watermark();
    Optional<OwnMessage> last = PREVOTED.last();
    assertImpossible(raised().watermark(), last, 1, Optional.empty());
    assertImpossible(at, last, 0, Optional.empty());
    assertImpossible(at, Optional.empty(), -1, Optional.empty());
    assertImpossible(at, last, 1, Optional.of(-1L));
    assertImpossible(at, last, 1, Optional.of(Long.MAX_VALUE));
  }

  private static void assertImpossible(
      Position watermark, Optional<OwnMessage> last, long ordinal, Optional<Long> mark) {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new SignRecord(FRESH.chain(), FRESH.validator(), watermark, last, ordinal, mark));
  }

  private static SignRecord raised() {
    return PREVOTED.withRaisedWatermark(new Position(7, 0, SigningStep.PRECOMMIT));
  }

  private static String word(SigningVerdict verdict) {
    return switch (verdict) {
      case SigningVerdict.Fresh fresh -> "fresh";
      case SigningVerdict.Repeat repeat -> "repeat";
      case SigningVerdict.Refused refused -> refused.reason().code();
    };
  }

  private static Arguments row(String what, SignRecord record, OwnMessage wanted, String expected) {
    return Arguments.of(what, record, wanted, expected);
  }

  private static OwnMessage vote(VoteType type, long height, int round, Optional<Hash> value) {
    return vote(type, height, round, value, KEY);
  }

  private static OwnMessage vote(
      VoteType type, long height, int round, Optional<Hash> value, PublicKey author) {
    return new OwnMessage.OfVote(
        new SignedVote(new Vote(type, height, round, value, author), SIGNATURE));
  }

  private static OwnMessage proposal(long height, int round, Hash value) {
    return new OwnMessage.OfProposal(
        new BlockProposal(height, round, value, Optional.empty(), KEY), SIGNATURE);
  }

  private static OwnMessage again(long height, int round, Hash value, int validRound) {
    return new OwnMessage.OfProposal(
        new BlockProposal(height, round, value, Optional.of(validRound), KEY), SIGNATURE);
  }
}

package org.alphadelta.consensus.engine;

import static org.alphadelta.consensus.engine.EngineStage.A;
import static org.alphadelta.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.ValidatorId;
import org.junit.jupiter.api.Test;

/** Stories about a signer that is away, slow or refusing (consensus rule 31). */
class RemoteSigningTest {
  private static final Optional<Hash> VALUE = Optional.of(A);

  private enum Mood {
    PROMPT,
    AWAY,
    SLOW,
    LOSING,
    UNAPPROVED,
    REFUSING
  }

  private final EngineStage stage = new EngineStage(4, 3);
  private final List<Bytes> asked = new ArrayList<>();
  private Mood mood = Mood.PROMPT;

  private final class Elsewhere implements RemoteSigner {
    @Override
    public PublicKey publicKey() {
      return stage.keys.get(3);
    }

    @Override
    public Signature sign(Bytes message) {
      throw new AssertionError("the engine must not block");
    }

    @Override
    public boolean isConnected() {
      return mood != Mood.AWAY;
    }

    @Override
    public List<String> awaitingApproval() {
      return List.of();
    }

    @Override
    public Request request(Bytes message, Optional<Bytes> context) {
      asked.add(message);
      stage.order.add("request");
      return () -> {
        stage.order.add("poll");
        return switch (mood) {
          case PROMPT -> Optional.of(EngineStage.sign(publicKey(), message));
          case SLOW -> Optional.empty();
          case AWAY, LOSING -> throw new SignerUnavailable("gone");
          case UNAPPROVED ->
              throw new SignerRefused(Rejection.of(SignerRefused.NEEDS_APPROVAL, "Not yet."));
          case REFUSING -> throw new SignerRefused(Rejection.of("no", "No."));
        };
      };
    }
  }

  private EngineStage proposedWhile(Mood now) {
    mood = now;
    return stage.signingWith(new Elsewhere()).ready().hearsProposal(0, BODY_A).doesNotStop();
  }

  private List<Vote> afterReturn() {
    mood = Mood.PROMPT;
    return stage.on(new EngineInput.AskSigner()).doesNotStop().votesSaid();
  }

  private Vote own(VoteType type) {
    return stage.vote(type, 1, 0, VALUE, 3).vote();
  }

  @Test
  void syncsTheLogThenStoresWhileTheSignerSigns() {
    assertThat(proposedWhile(Mood.PROMPT).votesSaid()).containsExactly(own(PREVOTE));
    assertThat(stage.order).endsWith("sync", "request", "store", "poll", "append own");
  }

  @Test
  void signsWhatIsDueInOrderWhenTheSignerReturns() {
    proposedWhile(Mood.AWAY).hearsVotes(PREVOTE, 0, VALUE, 0, 1, 2);
    assertThat(asked).isEmpty();
    assertThat(stage.current().awaitsSigner()).isTrue();
    assertThat(afterReturn()).containsExactly(own(PREVOTE), own(PRECOMMIT));
    assertThat(stage.current().awaitsSigner()).isFalse();
  }

  @Test
  void completesAQuorumThatWaitedForItsVote() {
    proposedWhile(Mood.AWAY).hearsVotes(PREVOTE, 0, VALUE, 0, 1);
    assertThat(afterReturn()).containsExactly(own(PREVOTE), own(PRECOMMIT));
  }

  @Test
  void decidesWithoutItsSigner() {
    proposedWhile(Mood.AWAY).hearsVotes(PRECOMMIT, 0, VALUE, 0, 1, 2);
    assertThat(stage.effects()).anyMatch(effect -> effect instanceof Effect.Decided);
    assertThat(stage.current().awaitsSigner()).isFalse();
  }

  @Test
  void asksASlowSignerOnlyOnce() {
    proposedWhile(Mood.SLOW).on(new EngineInput.AskSigner());
    assertThat(afterReturn()).containsExactly(own(PREVOTE));
    assertThat(asked).hasSize(1);
  }

  @Test
  void asksAgainUntilTheOperatorHasApprovedTheChain() {
    proposedWhile(Mood.UNAPPROVED);
    assertThat(afterReturn()).containsExactly(own(PREVOTE));
  }

  @Test
  void asksAgainAfterALostAnswer() {
    proposedWhile(Mood.LOSING);
    assertThat(afterReturn()).containsExactly(own(PREVOTE));
    assertThat(asked).containsExactly(asked.getFirst(), asked.getFirst());
    assertThat(stage.record().ordinal()).isEqualTo(1);
  }

  @Test
  void repeatsTheRequestAfterAPowerLossThatKeptOnlyTheSignersRecord() {
    proposedWhile(Mood.SLOW)
        .withRecord(
            Optional.of(SignRecord.fresh(EngineStage.CHAIN, new ValidatorId(stage.keys.get(3)))));
    mood = Mood.PROMPT;
    assertThat(stage.powerLoss().ready().votesSaid()).contains(own(PREVOTE));
    assertThat(asked).containsOnly(asked.getFirst());
  }

  @Test
  void neverSendsTheRecordedMessageWithoutItsSignature() {
    proposedWhile(Mood.PROMPT).powerLoss().ready().doesNotStop();
    assertThat(stage.broadcasts())
        .filteredOn(ConsensusMessage.VoteMessage.class::isInstance)
        .containsOnly(new ConsensusMessage.VoteMessage(stage.vote(PREVOTE, 1, 0, VALUE, 3)));
  }

  @Test
  void signsTheRecordedMessageAfterTheKeyHasMovedToTheNode() {
    proposedWhile(Mood.LOSING).signingWith(EngineStage.signer(stage.keys.get(3))).ready();
    assertThat(stage.broadcasts())
        .filteredOn(ConsensusMessage.VoteMessage.class::isInstance)
        .containsOnly(new ConsensusMessage.VoteMessage(stage.vote(PREVOTE, 1, 0, VALUE, 3)));
  }

  @Test
  void leavesOutARefusedVoteAndStillRestarts() {
    proposedWhile(Mood.REFUSING);
    assertThat(stage.effects()).anyMatch(effect -> effect instanceof Effect.SigningRefused);
    mood = Mood.PROMPT;
    assertThat(stage.hearsVotes(PREVOTE, 0, VALUE, 0, 1, 2).votesSaid())
        .containsExactly(own(PRECOMMIT));
    assertThat(stage.powerLoss().ready().doesNotStop().votesSaid()).containsOnly(own(PRECOMMIT));
  }
}

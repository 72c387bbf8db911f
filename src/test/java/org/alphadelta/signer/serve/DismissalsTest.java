package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DismissalsTest {
  private static final String DISMISSED = SignerMessage.Refused.DISMISSED;
  private static final String FINAL = GovernanceRejections.YES_IS_FINAL;
  private static final Hash PROPOSAL = SignerStage.terms(TARGET).id(ALPHA, FIRST, 0);
  private static final long CREATED = 5;

  enum Subject {
    UPGRADE,
    CHANGE;

    SignerMessage.Sign vote(long sequence, Ballot ballot) {
      if (this == CHANGE) {
        return SignerStage.transaction(sequence, new Payload.VoteOnChange(PROPOSAL, ballot));
      }
      return ballot == Ballot.YES
          ? SignerStage.yes(sequence, TARGET, TARGET)
          : SignerStage.transaction(sequence, new Payload.CastVote(PROPOSAL, ballot));
    }
  }

  private SignerStage stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = SignerStage.onSource(directory);
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private Permission requestYes(Subject subject) throws IOException {
    assertThat(stage.answer(subject.vote(0, Ballot.YES))).isEqualTo(ASKS);
    return stage.approvals.listPending().getFirst();
  }

  private String verdict(long created) {
    return ((SignerMessage.Refused)
            stage.service.onAskDismissal(new SignerMessage.AskDismissal(ALPHA, PROPOSAL, created)))
        .code();
  }

  @ParameterizedTest
  @EnumSource
  void aDismissedYesStaysRefusedUntilItIsApproved(Subject subject) throws IOException {
    Permission yes = requestYes(subject);
    assertThat(verdict(CREATED)).isNotEqualTo(DISMISSED);

    stage.approvals.dismiss(yes);
    assertThat(stage.prevote(SignerStage.SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
    stage.restart();
    assertThat(verdict(1)).isEqualTo(DISMISSED);
    assertThat(stage.answer(subject.vote(1, Ballot.YES))).isEqualTo(DISMISSED);
    assertThat(stage.approvals.listPending()).isEmpty();
    assertThat(stage.answer(subject.vote(1, Ballot.NO))).isEqualTo(ASKS);

    stage.approve(yes);
    assertThat(verdict(CREATED)).isNotEqualTo(DISMISSED);
    assertThat(stage.answer(subject.vote(1, Ballot.YES))).isEqualTo(DONE);
  }

  @ParameterizedTest
  @EnumSource
  void aSignedYesStaysFinalAfterItsApprovalHasExpired(Subject subject) throws IOException {
    Permission yes = requestYes(subject);
    stage.approve(yes);
    assertThat(stage.answer(subject.vote(0, Ballot.YES))).isEqualTo(DONE);
    stage.pass(SignerStage.LIFETIME.multipliedBy(2));
    stage.service.applyApprovalsAndListMissingFiles();

    assertThatThrownBy(() -> stage.approvals.dismiss(yes)).isInstanceOf(OperatorError.class);
    assertThat(verdict(CREATED)).isEqualTo(FINAL);
    assertThat(stage.answer(subject.vote(0, Ballot.NO))).isEqualTo(FINAL);
  }

  @ParameterizedTest
  @EnumSource
  void anApprovalThatRacesTheDismissalWins(Subject subject) throws IOException {
    Permission yes = requestYes(subject);
    stage.approve(yes);
    assertThatThrownBy(() -> stage.approvals.dismiss(yes)).isInstanceOf(OperatorError.class);

    assertThat(verdict(CREATED)).isNotEqualTo(DISMISSED);
  }

  /** The directory is a copy from before the proposal, so the Yes may have been signed since. */
  @ParameterizedTest
  @EnumSource
  void aRecoveredSignerVouchesOnlyForLaterProposals(Subject subject) throws IOException {
    stage.recover(
        Recovery.beforeAnyUpgrade(Map.of(ALPHA, new Position(CREATED, 0, SigningStep.NONE))));
    stage.approvals.dismiss(requestYes(subject));

    assertThat(verdict(CREATED)).isEqualTo(FINAL);
    assertThat(verdict(CREATED + 1)).isEqualTo(DISMISSED);
  }
}

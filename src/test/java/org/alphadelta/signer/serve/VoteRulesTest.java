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
import java.util.List;
import java.util.Map;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.store.FileStateStore;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VoteRulesTest {
  private static final String REVOKED = SignerMessage.Refused.REVOKED;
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

  private String revokeYes(long created) {
    return ((SignerMessage.Refused)
            stage.service.revokeYes(new SignerMessage.RevokeYes(ALPHA, PROPOSAL, created)))
        .code();
  }

  @ParameterizedTest
  @EnumSource
  void aNoRevokesTheRequestAndTheApprovalOfAYes(Subject subject) throws IOException {
    Permission yes = requestYes(subject);
    assertThat(standing()).isEmpty();
    assertThat(revokeYes(CREATED)).isEqualTo(REVOKED);
    assertThatThrownBy(() -> stage.approve(yes)).isInstanceOf(OperatorError.class);

    stage.approve(requestYes(subject));
    assertThat(standing()).containsExactly(Ballot.YES);
    assertThat(revokeYes(CREATED)).isEqualTo(REVOKED);
    stage.restart();

    assertThat(standing()).isEmpty();
    assertThat(stage.answer(subject.vote(0, Ballot.YES))).isEqualTo(ASKS);
  }

  @ParameterizedTest
  @EnumSource
  void theSignatureOfANoRevokesAYesToo(Subject subject) throws IOException {
    stage.approve(requestYes(subject));

    approveAndSign(subject.vote(0, Ballot.NO));

    assertThat(standing()).containsExactly(Ballot.NO);
    assertThat(stage.answer(subject.vote(1, Ballot.YES)))
        .isEqualTo(subject == Subject.UPGRADE ? ASKS : ChangeRejections.ALREADY_VOTED);
  }

  @Test
  void onlyTheLastVoteIsSignedAgain() throws IOException {
    approveAndSign(Subject.UPGRADE.vote(0, Ballot.NO));
    approveAndSign(Subject.UPGRADE.vote(0, Ballot.ABSTAIN));

    assertThat(stage.answer(Subject.UPGRADE.vote(1, Ballot.ABSTAIN))).isEqualTo(DONE);
    assertThat(stage.answer(Subject.UPGRADE.vote(0, Ballot.NO))).isEqualTo(ASKS);
    assertThat(standing()).containsExactly(Ballot.ABSTAIN);

    approveAndSign(Subject.UPGRADE.vote(1, Ballot.YES));
    assertThat(standing()).containsExactly(Ballot.YES);
    assertThat(stage.answer(Subject.UPGRADE.vote(1, Ballot.ABSTAIN))).isEqualTo(FINAL);
  }

  @Test
  void anApprovedYesOnAChangeAllowsNoYesOnAnUpgrade() throws IOException {
    stage.approve(requestYes(Subject.CHANGE));

    assertThat(stage.answer(Subject.UPGRADE.vote(0, Ballot.YES))).isEqualTo("signer-malformed");
  }

  @Test
  void aYesOfThePreviousReleaseStandsOnlyAfterItIsTypedAgain() throws IOException {
    Permission old = Permission.forChangeYes(ALPHA, PROPOSAL, "Vote yes.");
    Runnable storeOldRequest =
        () ->
            StateTransaction.runCommand(
                FileStateStore.besideSigner(stage.home),
                state -> {
                  state.edit(next -> next.requests.put(old.id(), old));
                  return old;
                });
    storeOldRequest.run();
    stage.approve(old);
    assertThat(standing()).isEmpty();

    stage.approvals.withdraw(old.id());
    storeOldRequest.run();
    stage.approve(requestYes(Subject.CHANGE));

    assertThat(standing()).containsExactly(Ballot.YES);
  }

  private void approveAndSign(SignerMessage.Sign vote) throws IOException {
    assertThat(stage.answer(vote)).isEqualTo(ASKS);
    stage.approve(stage.approvals.listPending().getLast());
    assertThat(stage.answer(vote)).isEqualTo(DONE);
  }

  private List<Ballot> standing() {
    var asked = new SignerMessage.AskDecisions(ALPHA, List.of(PROPOSAL));
    return ((SignerMessage.Decisions) stage.service.reportDecisions(asked))
        .votes().stream().map(SignerMessage.StandingVote::ballot).toList();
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
    assertThat(revokeYes(CREATED)).isEqualTo(FINAL);
    assertThat(stage.answer(subject.vote(0, Ballot.NO))).isEqualTo(FINAL);
  }

  @ParameterizedTest
  @EnumSource
  void anApprovalThatRacesTheDismissalWins(Subject subject) throws IOException {
    Permission yes = requestYes(subject);
    stage.approve(yes);
    assertThatThrownBy(() -> stage.approvals.dismiss(yes)).isInstanceOf(OperatorError.class);

    assertThat(standing()).containsExactly(Ballot.YES);
  }

  /** The directory is an old copy, and the operator may have voted otherwise since. */
  @ParameterizedTest
  @EnumSource
  void onlyASignedYesStandsAfterARecovery(Ballot ballot) throws IOException {
    SignerMessage.Sign vote = Subject.UPGRADE.vote(0, ballot);
    Recovery recovery =
        Recovery.beforeAnyUpgrade(Map.of(ALPHA, new Position(CREATED, 0, SigningStep.NONE)));
    stage.approve(vote);
    stage.recover(recovery);
    assertThat(standing()).isEmpty();

    approveAndSign(vote);
    stage.recover(recovery);
    assertThat(standing()).isEqualTo(ballot == Ballot.YES ? List.of(ballot) : List.of());
    assertThat(stage.answer(vote)).isEqualTo(ballot == Ballot.YES ? DONE : ASKS);
  }

  /** The directory is a copy from before the proposal, so the Yes may have been signed since. */
  @ParameterizedTest
  @EnumSource
  void aRecoveredSignerVouchesOnlyForLaterProposals(Subject subject) throws IOException {
    stage.recover(
        Recovery.beforeAnyUpgrade(Map.of(ALPHA, new Position(CREATED, 0, SigningStep.NONE))));
    stage.approvals.dismiss(requestYes(subject));

    assertThat(revokeYes(CREATED)).isEqualTo(FINAL);
    assertThat(revokeYes(CREATED + 1)).isEqualTo(REVOKED);
  }
}

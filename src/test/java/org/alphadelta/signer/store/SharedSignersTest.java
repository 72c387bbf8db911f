package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.transaction;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.junit.jupiter.api.Test;

/** Two signers with directories of their own, and a register that fails or is in other hands. */
class SharedSignersTest extends TwoSigners {
  @Test
  void aVoteAtOneSignerBindsTheOther() {
    assertThat(List.of(prevote(first, TARGET), prevote(second, RIVAL), prevote(second, TARGET)))
        .containsExactly(DONE, OTHER_CONTENT, DONE);
  }

  @Test
  void anApprovalAtOneSignerHoldsAtTheOther() throws IOException {
    assertThat(second.answer(YES)).isEqualTo(ASKS);
    first.service.poll();
    first.approveTheOnlyRequest();
    assertThat(second.answer(YES)).isEqualTo(DONE);
  }

  @Test
  void anUnknownOutcomeReleasesNoSignatureAndStillCounts() {
    register.losesAnswers = true;
    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
    register.losesAnswers = false;
    first.service.poll();
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
    assertThat(prevote(second, RIVAL)).isEqualTo(OTHER_CONTENT);
  }

  @Test
  void notEvenARepeatIsAnsweredWhileTheRegisterIsAway() {
    prevote(first, TARGET);
    register.isAway = true;
    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
    assertThat(problems(first)).containsExactly(ConditionCode.ETCD_AWAY.label());
    assertThat(first.service.pong().toString()).doesNotContain("10.0.0.1");

    register.isAway = false;
    first.service.poll();
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
    assertThat(problems(first)).isEmpty();
  }

  @Test
  void aRestoredRegisterSuspendsAlsoASignerThatHasMissedIt() {
    Runnable restore = register.takeSnapshot();
    prevote(first, TARGET);
    restore.run();
    first = restart(first);
    assertThat(List.of(prevote(first, RIVAL), prevote(second, RIVAL)))
        .containsExactly(BUSY, ROLLED_BACK);
    assertThat(List.of(problems(first), problems(second))).containsOnly(List.of(ROLLED_BACK));
  }

  @Test
  void aRestoredRegisterLosesTheYesThatWasRevokedSince() throws IOException {
    second.approve(YES);
    Runnable restore = register.takeSnapshot();
    assertThat(first.answer(typed(NO))).isEqualTo(DONE);
    restore.run();
    assertThat(readShared().validator().state().approvals()).hasSize(1);

    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);

    assertThat(second.answer(YES)).isEqualTo(ROLLED_BACK);
    assertThat(second.approvals.listApproved()).isEmpty();
  }

  @Test
  void aRestoredRegisterKeepsASignedYes() throws IOException {
    second.vote(TARGET);
    Runnable restore = register.takeSnapshot();
    prevote(first, TARGET);
    restore.run();

    assertThat(prevote(first, RIVAL)).isEqualTo(BUSY);

    assertThat(readShared().validator().state().signed()).hasSize(1);
  }

  @Test
  void anotherHistoryWithTheSameCounterSuspends() {
    Runnable restore = register.takeSnapshot();
    prevote(first, TARGET);
    restore.run();
    assertThat(prevote(second, RIVAL)).as("what the owner of etcd can do").isEqualTo(DONE);
    assertThat(prevote(first, RIVAL)).isEqualTo(BUSY);
  }

  @Test
  void aSuspensionOutlastsTheReturnOfTheTrueState() {
    Runnable restoreOld = register.takeSnapshot();
    prevote(first, TARGET);
    Runnable restoreTrue = register.takeSnapshot();
    restoreOld.run();
    prevote(first, RIVAL);
    restoreTrue.run();
    first = restart(first);
    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
  }

  @Test
  void aRecoveryKeepsWhatItsSignerHasSeenAndTheOthersFollow() throws IOException {
    Runnable restore = register.takeSnapshot();
    assertThat(first.answer(typed(YES))).isEqualTo(DONE);
    prevote(first, TARGET);
    prevote(second, TARGET);
    restore.run();
    assertThat(prevote(second, RIVAL)).isEqualTo(BUSY);
    register.values.clear();

    recoverAtFirst();
    assertThat(List.of(problems(first), problems(second))).containsOnly(List.of());
    assertThat(prevote(second, RIVAL)).isNotIn(DONE, BUSY);
    assertThat(second.answer(NO)).isEqualTo(GovernanceRejections.YES_IS_FINAL);
  }

  @Test
  void aRecoveryThatHasMissedAYesSuspendsAgain() throws IOException {
    second.vote(TARGET);
    register.values.clear();
    recoverAtFirst();
    assertThat(problems(second)).containsExactly(ROLLED_BACK);
    assertThat(first.answer(typed(NO))).isEqualTo(ROLLED_BACK);
  }

  @Test
  void aRecoveryThatHasMissedASignatureSuspendsAgain() {
    assertThat(prevote(second, TARGET)).isEqualTo(DONE);
    register.values.clear();
    recoverAtFirst();
    assertThat(List.of(prevote(second, RIVAL), prevote(first, RIVAL)))
        .containsExactly(BUSY, ROLLED_BACK);
  }

  @Test
  void aRecoveryAtEachSignerKeepsTheSignaturesOfAll() {
    GenesisHeader delta = SOURCE.delta().header();
    assertThat(List.of(prevote(first, TARGET), prevote(second, delta, TARGET))).containsOnly(DONE);
    register.values.clear();

    first = recover(first);
    second = recover(second);
    first.service.poll();

    assertThat(List.of(problems(first), problems(second))).containsOnly(List.of());
    assertThat(List.of(prevote(second, RIVAL), prevote(first, delta, RIVAL)))
        .doesNotContain(DONE, BUSY);
    assertThat(List.of(prevote(second, TARGET), prevote(first, delta, TARGET))).containsOnly(DONE);
  }

  /** Each signer has missed a Yes, so neither state has followed from the other. */
  @Test
  void aRecoveryAtEachSignerKeepsTheYesVotesOfAll() throws IOException {
    second.vote(TARGET);
    register.values.clear();
    first = recover(first);
    assertThat(first.answer(typed(yes(1, RIVAL, RIVAL)))).isEqualTo(DONE);
    second.service.poll();
    assertThat(problems(second)).containsExactly(ROLLED_BACK);

    first = recover(first);
    second = recover(second);
    first.service.poll();

    assertThat(List.of(problems(first), problems(second))).containsOnly(List.of());
    assertThat(first.answer(NO)).isEqualTo(GovernanceRejections.YES_IS_FINAL);
  }

  /** Lets the second signer leave Alpha in an upgrade, of which the first knows only the Yes. */
  private void loseRegisterAfterSplitAtSecond() throws IOException {
    second.vote(TARGET);
    first.service.poll();
    assertThat(second.send(CERTIFICATE)).isEqualTo(DONE);
    assertThat(second.mark()).contains((long) SignerStage.ACTIVATION);
    register.values.clear();
  }

  @Test
  void aRecoveryAtEachSignerKeepsTheSplitThatOneHasFollowed() throws IOException {
    loseRegisterAfterSplitAtSecond();

    first = recover(first);
    second = recover(second);

    assertThat(first.mark()).contains((long) SignerStage.ACTIVATION);
    assertThat(readAlpha().lastChange().map(CommitteeChange::header))
        .contains(CERTIFICATE.activation());
  }

  @Test
  void aRecoveryThatHasMissedASplitSuspendsAgain() throws IOException {
    loseRegisterAfterSplitAtSecond();
    recoverAtFirst();
    assertThat(problems(second)).containsExactly(ROLLED_BACK);
  }

  @Test
  void aRecoveryAtEachSignerKeepsTheChainsThatOneHasBegun() throws IOException {
    second.vote(TARGET);
    first.service.poll();
    assertThat(List.of(second.send(CERTIFICATE), second.send(TARGET))).containsOnly(DONE);
    assertThat(prevote(second, TARGET.alpha().header(), TARGET)).isEqualTo(DONE);
    register.values.clear();

    first = recover(first);
    second = recover(second);

    assertThat(readShared().chain(TARGET.alpha().header().chain()))
        .hasValueSatisfying(kept -> assertThat(kept.record().last()).isPresent());
  }

  private GuardState readAlpha() {
    return readShared().chain(ALPHA).orElseThrow();
  }

  @Test
  void aRecoveryRecognizesItsOwnWrite() {
    register.sendsTwice = true;
    first = recover(first);
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
  }

  @Test
  void theIncarnationBeforeARecoverySuspends() {
    Runnable restore = register.takeSnapshot();
    recoverAtFirst();
    restore.run();
    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
  }

  @Test
  void aRecoveryRefusesWhileAnotherSignerSigns() {
    first.close();
    try (StateStore store = SharedHomes.openForRecovery(first.home, register)) {
      prevote(second, TARGET);
      assertThatThrownBy(() -> StateMaintenance.declareNeverSigned(store))
          .isInstanceOf(OperatorError.class);
    }
  }

  @Test
  void aRecoveryDropsTheApprovalsThatMayHaveBeenWithdrawn() throws IOException {
    SignerMessage.Sign withdrawal =
        transaction(0, new Payload.WithdrawProposal(CERTIFICATE.proposal()));
    first.approve(withdrawal);
    recoverAtFirst();
    assertThat(first.answer(withdrawal)).isEqualTo(ASKS);
  }

  @Test
  void nobodyElseCanInventAnApproval() throws IOException {
    SharedValues own = first.home.sharedValues();
    Permission permission = Permission.forGenesis(RIVAL.id());
    Snapshot real = own.decode(register.values, Optional.empty()).orElseThrow();
    ValidatorState approved =
        real.validator()
            .state()
            .edit(
                next ->
                    next.approvals.put(
                        permission.id(), new Approved(permission, Long.MAX_VALUE, false)));
    register.values.putAll(
        new SharedValues(new ValidatorId(FIRST), Actors.pair(8))
            .encode(
                new SharedValues.Change(Optional.of(approved), Optional.empty(), List.of()),
                real.incarnation(),
                Optional.of(real),
                true));
    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
    assertThat(problems(first)).containsExactly(FORGED);
  }

  @Test
  void aChainThatIsDeletedOrSwappedDoesNotStartAfresh() {
    prevote(first, TARGET);
    SharedValues names = first.home.sharedValues();
    register.values.remove(names.chainName(ALPHA));
    assertThat(prevote(second, RIVAL)).isEqualTo(BUSY);
    register.values.put(
        names.chainName(ALPHA), register.values.get(names.chainName(StateStoreContract.DELTA)));
    second.service.poll();
    assertThat(problems(second)).containsExactly(FORGED);
  }

  @Test
  void aSignerThatSleptThroughAnUpgradeGetsItsFiles() throws IOException {
    first.vote(TARGET);
    assertThat(List.of(first.send(CERTIFICATE), first.send(TARGET))).containsOnly(DONE);
    first.service.poll();
    second.service.poll();
    assertThat(second.home.certificates().read(ALPHA.genesis())).contains(CERTIFICATE);
    assertThat(new GenesisCopies(second.home).findPair(TARGET.id())).contains(TARGET);
  }

  @Test
  void nobodyElseCanWriteAFile() throws IOException {
    SharedValues foreign = new SharedValues(new ValidatorId(FIRST), Actors.pair(8));
    String name = foreign.filePrefix("genesis", ALPHA.genesis()) + "copy/0";
    register.values.put(name, foreign.seal(name, RIVAL.alpha().canonical()));
    second.service.poll();
    assertThat(GenesisCopies.filesOf(second.home).ids()).isEmpty();
  }

  @Test
  void reportsALostMemberAndAQuotaThatIsHalfUsed() {
    register.states = Map.of("b", MemberStates.State.SILENT);
    register.usedBytes = 51;
    first.service.poll();
    assertThat(problems(first)).containsExactly("etcd-near-quota", "etcd-member-lost");
  }

  @Test
  void reportsACertificateThatExpires() {
    register.expiry = Optional.of(new Expiry("certificate", Instant.EPOCH));
    assertThat(problems(first)).containsExactly("expiry-near");
  }

  @Test
  void aRotationWaitsUntilEverySignerHasTheNewKey() throws IOException {
    second.close();
    second.service =
        new SigningService(second.home, SharedHomes.open(second.home, register), false);
    second.service.addKey(Actors.pair(FIRST));
    second.service.poll();
    SignerMessage.Sign application =
        typed(
            SignerStage.request(
                SECOND,
                Application.signingBytes(ALPHA, SECOND, Optional.of(FIRST), Optional.empty())));
    assertThat(first.answer(application)).isEqualTo("signer-lacks-key");

    second = restart(second);
    second.service.poll();
    assertThat(first.answer(application)).isEqualTo(DONE);
  }

  @Test
  void onlyABuiltInSignerTakesACommandForAnApproval() throws IOException {
    assertThat(second.answer(typed(YES))).isEqualTo(ASKS);
    assertThat(first.answer(YES)).as("the node asks by itself").isEqualTo(ASKS);
    assertThat(first.answer(typed(YES))).isEqualTo(DONE);
    assertThat(second.answer(yes(1, TARGET, TARGET))).as("a resend elsewhere").isEqualTo(DONE);
  }

  @Test
  void aCommandThatHasGivenUpCannotReplaceALaterOne() throws IOException {
    assertThat(first.answer(typed(NO))).isEqualTo(DONE);
    assertThat(first.answer(Records.with(YES, "commandEndsMillis", 1L))).isEqualTo(BUSY);
    assertThat(second.answer(NO)).isEqualTo(DONE);
  }

  @Test
  void aLateResendAsksTheOperatorNothing() throws IOException {
    assertThat(second.answer(Records.with(YES, "isAutomatic", true)))
        .isEqualTo(SignerMessage.Refused.REVOKED);
    assertThat(second.approvals.listPending()).isEmpty();
  }

  @Test
  void aCommandForExactBytesStoresNothing() throws IOException {
    Map<String, Bytes> before = Map.copyOf(register.values);
    assertThat(first.answer(typed(transaction(0, new Payload.WithdrawProposal(ALPHA.genesis())))))
        .isEqualTo(DONE);
    assertThat(register.values).isEqualTo(before);
  }
}

package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ACTIVATION;
import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.attestation;
import static org.alphadelta.signer.serve.SignerStage.certificate;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.CertifiedHeader;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hostile node tries to lead its signer to other chains than the operator has approved. */
class ChainAdmissionTest {
  private static final String NO_STATE = "signer-no-state";
  @TempDir private Path directory;
  private SignerStage signer;

  @BeforeEach
  void start() throws IOException {
    signer = SignerStage.onSource(directory.resolve("signer"));
  }

  @AfterEach
  void close() {
    signer.close();
  }

  @Test
  void aYesOnAWithdrawnProposalGetsNothingAttestedAndTheRealUpgradeCompletes() throws IOException {
    Hash withdrawn = signer.vote(RIVAL);
    assertThat(signer.send(RIVAL)).isEqualTo(DONE);
    assertThat(signer.answer(attestation(RIVAL, FIRST))).isEqualTo("signer-needs-certificate");
    assertThat(signer.prevote(RIVAL.alpha(), Optional.empty())).isEqualTo(NO_STATE);

    Hash real = signer.vote(TARGET);
    assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);

    assertUpgraded(signer);
    assertThat(signer.mark()).contains((long) ACTIVATION);
    assertThat(signer.prevote(SOURCE.delta(), Optional.empty())).isEqualTo(DONE);
    assertThat(signer.events(withdrawn)).endsWith(SignerLog.Event.CLOSED);
    assertThat(signer.events(real)).endsWith(SignerLog.Event.FULFILLED);
  }

  @Test
  void aCertificateOfAnotherProposalNeedsTheOperator() throws IOException {
    signer.vote(RIVAL);
    assertThat(signer.send(CERTIFICATE)).isEqualTo(ASKS);
    assertThat(signer.prevote(TARGET.alpha(), Optional.empty())).isEqualTo(NO_STATE);
  }

  @Test
  void aValidatorThatVotedBeforeItHadASignerReachesMainnetByTheCertificate() throws IOException {
    GenesisPair first = Pairs.first(NetworkId.MAINNET, SOURCE.committee());
    GenesisPair mainnet =
        GenesisGenerator.generatePair(
            first.alpha().parameters(), first.delta().parameters(), Optional.of(ALPHA.genesis()));
    UpgradeCertificate certificate = certificate(mainnet, 1, 2, 3, 4);

    assertThat(signer.send(certificate)).isEqualTo(ASKS);
    assertThat(signer.mark()).contains((long) ACTIVATION);
    assertThat(signer.answer(attestation(mainnet, FIRST))).isEqualTo("signer-other-network");
    signer.approveTheOnlyRequest();
    signer.restart();

    assertThat(signer.send(certificate)).isEqualTo(DONE);
    assertThat(signer.send(mainnet)).isEqualTo(DONE);
    assertThat(signer.answer(attestation(mainnet, FIRST))).isEqualTo(DONE);
  }

  @Test
  void aSignerThatWasRecoveredOnLaterChainsSaysSo() throws IOException {
    signer.recover(
        Recovery.beforeAnyUpgrade(Map.of(TARGET.id().chain(ChainKind.ALPHA), Position.NONE)));
    signer.restart();
    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo("sign-barred");
    assertThat(signer.prevote(RIVAL.alpha(), Optional.empty())).isEqualTo(NO_STATE);

    signer
        .home
        .disk()
        .delete(
            signer.home.layout().signState(ALPHA, signer.home.readState().history().validator()));
    signer.restart();
    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty()))
        .isEqualTo(SignerRefused.CHAINS_LEFT);
  }

  @Test
  void aRecoveredSignerFollowsOnlyAnUpgradeThatCameAfterItsRecovery() throws IOException {
    long activated = CERTIFICATE.activation().timeMillis();
    Map<ChainId, Position> source =
        Map.of(ALPHA, Position.NONE, SOURCE.id().chain(ChainKind.DELTA), Position.NONE);
    signer.vote(TARGET);

    signer.recover(new Recovery(source, activated + 1));
    assertThat(signer.send(CERTIFICATE)).isEqualTo(NO_STATE);
    assertThat(signer.prevote(TARGET.alpha(), Optional.empty())).isEqualTo(NO_STATE);

    signer.recover(new Recovery(source, activated));
    assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);
    signer.restart();
    assertUpgraded(signer);
  }

  /** Key 1 stands for a rotation that the signer's backup lacks, and its operator adds later. */
  @Test
  void aRecoveredSignerDistrustsTheDateOfASoleMemberWhoseKeyItLacks() throws IOException {
    GenesisPair alone = Pairs.testnet(1);
    GenesisPair target = Pairs.successor(alone, 1, 1000);
    UpgradeCertificate upgrade = Pairs.certificate(alone, target, ACTIVATION, List.of(1));
    SignerHome restored =
        new SignerHome(signer.home.disk(), directory.resolve("restored"), signer.home.clock());
    restored.write(
        new SignerSettings(NetworkId.TESTNET, List.of(SignerStage.settings().keys().getLast())));
    try (StateStore store = restored.openState()) {
      Map<ChainId, Position> source = Map.of(upgrade.source().chain(), Position.NONE);
      StateMaintenance.recover(
          store, new Recovery(source, upgrade.activation().timeMillis()), List.of());
    }

    try (SigningService service = new SigningService(restored)) {
      assertThat(SignerStage.code(service.importCertificateOrGenesis(true, upgrade.canonical())))
          .isEqualTo(NO_STATE);
    }
    assertThatThrownBy(
            () ->
                ChainAdmission.requireSigningHistoryKnown(restored, target.id(), List.of(upgrade)))
        .isInstanceOf(OperatorError.class);
  }

  @Test
  void aNewMemberApprovesTheCertificate() throws IOException {
    try (SignerStage fresh = new SignerStage(directory.resolve("new"))) {
      assertThat(fresh.send(CERTIFICATE)).isEqualTo(ASKS);
      fresh.approveTheOnlyRequest();
      assertThat(fresh.send(CERTIFICATE)).isEqualTo(DONE);
      assertUpgraded(fresh);
    }
  }

  @Test
  void aWithheldYesLeavesARemainingValidatorWithoutMarkOrNewChains() throws IOException {
    signer.vote(TARGET);
    UpgradeCertificate others = certificate(TARGET, 2, 3, 4);

    assertThat(signer.send(others)).isEqualTo(ASKS);
    assertThat(signer.mark()).isEmpty();
    assertThat(signer.prevote(TARGET.alpha(), Optional.empty())).isEqualTo(NO_STATE);
    assertThat(
            signer.prevote(
                SOURCE.alpha(),
                Optional.of(new CertifiedHeader(others.activation(), others.commit()))))
        .isEqualTo(DONE);
  }

  @Test
  void anApprovedCertificateEndsARemainingValidatorsSourceAlpha() throws IOException {
    UpgradeCertificate others = certificate(TARGET, 2, 3, 4);
    assertThat(signer.send(others)).isEqualTo(ASKS);

    signer.approve(Permission.forCertificate(others));

    assertThat(signer.send(others)).isEqualTo(DONE);
    assertThat(signer.mark()).contains(others.activation().height());
  }

  @Test
  void aGenuineActivationBlockDoesNotCarryOtherTerms() throws IOException {
    signer.vote(TARGET);
    assertThat(signer.send(Records.with(CERTIFICATE, "terms", SignerStage.terms(RIVAL))))
        .isEqualTo("signer-invalid-certificate");
    assertThat(signer.mark()).isEmpty();
  }

  @Test
  void keysThatHaveLeftCannotCertifyTheApprovedUpgrade() throws IOException {
    signer.vote(TARGET);
    Committee next = Actors.committee(1, 0);
    CertifiedHeader change = block(10, next);
    signer.mark(new CommitteeChange(change.header(), change.certificate(), next));

    assertThat(signer.send(CERTIFICATE)).isEqualTo("signer-other-history");
    assertThat(signer.mark()).isEmpty();
  }

  @Test
  void aCertificateFromAnotherSourceIsNotEvenARequest() throws IOException {
    GenesisPair own = Pairs.testnet(1);
    assertThat(
            signer.send(Pairs.certificate(own, Pairs.successor(own, 1, 1), ACTIVATION, List.of(1))))
        .isEqualTo("signer-unknown-source");
    assertThat(signer.approvals.listPending()).isEmpty();
  }

  @Test
  void aSignedYesOutlastsTimeAWithdrawalAndItsOwnSplit() throws IOException {
    Hash yes = signer.vote(TARGET);
    signer.pass(Duration.ofDays(400));
    assertThatThrownBy(() -> signer.approvals.withdraw(yes)).isInstanceOf(OperatorError.class);
    signer.mark(
        new CommitteeChange(CERTIFICATE.activation(), CERTIFICATE.commit(), CERTIFICATE.stayers()));
    signer.restart();
    signer.service.applyApprovalsAndListMissingFiles();

    assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);
    assertUpgraded(signer);
  }

  @Test
  void aSignedYesEndsOnlyWithACertifiedBlockAboveItsActivation() throws IOException {
    Hash yes = signer.vote(TARGET);
    CertifiedHeader above = block(ACTIVATION + 1, SOURCE.committee());
    CommitCertificate alone = TestChains.commit(above.header(), Actors.pair(2));
    assertThat(
            signer.prevote(SOURCE.alpha(), Optional.of(new CertifiedHeader(above.header(), alone))))
        .isEqualTo("signer-uncertified");
    signer.service.applyApprovalsAndListMissingFiles();
    assertThat(signer.approvals.findApproved(yes)).isPresent();

    assertThat(signer.prevote(SOURCE.alpha(), Optional.of(above))).isEqualTo(DONE);
    signer.service.applyApprovalsAndListMissingFiles();
    assertThat(signer.events(yes)).endsWith(SignerLog.Event.CLOSED);
    assertThat(signer.answer(yes(1, TARGET, TARGET))).isEqualTo(ASKS);
  }

  @Test
  void noApprovalReplacesALostState() throws IOException {
    signer.vote(TARGET);
    assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);
    Files.delete(
        signer.home.layout().signState(TARGET.id().chain(ChainKind.ALPHA), new ValidatorId(FIRST)));
    signer.restart();
    signer.approve(Permission.forCertificate(CERTIFICATE));

    assertThat(signer.send(CERTIFICATE)).isEqualTo(NO_STATE);
    assertThat(signer.prevote(TARGET.alpha(), Optional.empty())).isEqualTo(NO_STATE);
  }

  @Test
  void aSignerRestoredFromItsKeysSignsNothingWhateverIsApproved() throws IOException {
    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
    signer.approve(yes(0, TARGET, TARGET));
    new FileTree(signer.home.disk(), signer.home.layout().signing()).delete();
    signer.restart();
    signer.approve(Permission.forGenesis(SOURCE.id()));

    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(NO_STATE);
    assertThat(signer.answer(attestation(SOURCE, FIRST))).isEqualTo(NO_STATE);
    assertThat(signer.answer(yes(0, TARGET, TARGET))).isEqualTo(NO_STATE);
  }

  @Test
  void aRolledBackSignerSignsNothingOnAnyChainUntilItIsRecovered() throws IOException {
    signer.approve(yes(0, TARGET, TARGET));
    assertThat(signer.send(SOURCE)).isEqualTo(DONE);
    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
    Vote lost = new Vote(VoteType.PRECOMMIT, 1, 0, Optional.empty(), FIRST);
    SignerMessage.Recall proof =
        new SignerMessage.Recall(
            SOURCE.alpha().header(),
            SOURCE.committee(),
            List.of(),
            Optional.of(
                new OwnMessage.OfVote(
                    new SignedVote(lost, Actors.pair(FIRST).sign(lost.signingBytes(ALPHA))))));
    assertThat(signer.service.syncCommitteeAndReturnState(proof))
        .isInstanceOf(SignerMessage.Refused.class);

    for (int start = 0; start < 2; start++) {
      assertThat(signer.prevote(SOURCE.delta(), Optional.empty())).isEqualTo("signer-state-behind");
      assertThat(signer.answer(yes(0, TARGET, TARGET))).isNotEqualTo(DONE);
      assertThat(signer.answer(attestation(SOURCE, FIRST))).isEqualTo(NO_STATE);
      signer.restart();
    }

    // The chains wait for this validator, so the recovery cannot pass the forgotten precommit.
    Position start = new Position(1, 0, SigningStep.NONE);
    signer.recover(
        Recovery.beforeAnyUpgrade(Map.of(ALPHA, start, SOURCE.id().chain(ChainKind.DELTA), start)));
    signer.restart();
    assertThat(signer.service.syncCommitteeAndReturnState(proof))
        .isInstanceOfSatisfying(
            SignerMessage.State.class,
            state ->
                assertThat(state.record().watermark().step()).isEqualTo(SigningStep.PRECOMMIT));
    assertThat(signer.prevote(SOURCE.delta(), Optional.empty())).isEqualTo(DONE);
  }

  @Test
  void aKeyThatHasLeftTheNewChainsProvesNoRollbackOnTheOldOnes() throws IOException {
    signer.vote(TARGET);
    assertThat(signer.send(CERTIFICATE)).isEqualTo(DONE);
    ChainId target = TARGET.id().chain(ChainKind.ALPHA);
    Committee next = Actors.committee(List.of(6, 2, 3, 4), List.of());
    Header header = Records.with(block(10, next).header(), "chain", target);
    CommitCertificate commit =
        TestChains.commit(
            target, 10, 0, header.hash(), List.of(Actors.v(2), Actors.v(3), Actors.v(4)));
    assertThat(
            signer.service.syncCommitteeAndReturnState(
                new SignerMessage.Recall(
                    TARGET.alpha().header(),
                    TARGET.committee(),
                    List.of(new CommitteeChange(header, commit, next)),
                    Optional.empty())))
        .isInstanceOf(SignerMessage.State.class);

    Vote vote = new Vote(VoteType.PRECOMMIT, 99, 0, Optional.empty(), FIRST);
    Bytes stolen = vote.signingBytes(SOURCE.id().chain(ChainKind.DELTA));
    OwnMessage seen = new OwnMessage.OfVote(new SignedVote(vote, Actors.pair(FIRST).sign(stolen)));

    assertThat(
            signer.service.syncCommitteeAndReturnState(
                new SignerMessage.Recall(
                    SOURCE.delta().header(), SOURCE.committee(), List.of(), Optional.of(seen))))
        .isInstanceOf(SignerMessage.State.class);
    assertThat(signer.home.readState().history().knowsAllSignatures()).isTrue();
  }

  private static void assertUpgraded(SignerStage stage) throws IOException {
    assertThat(stage.send(TARGET)).isEqualTo(DONE);
    assertThat(stage.answer(attestation(TARGET, FIRST))).isEqualTo(DONE);
    assertThat(stage.prevote(TARGET.delta(), Optional.empty())).isEqualTo(DONE);
    stage.service.applyApprovalsAndListMissingFiles();
    assertThat(stage.approvals.listApproved()).isEmpty();
    assertThat(stage.approvals.listPending()).isEmpty();
  }

  /** Returns a source Alpha block without an upgrade, certified by the founders. */
  private static CertifiedHeader block(long height, Committee next) {
    Header plain = Records.with(CERTIFICATE.activation(), "upgrade", Optional.empty());
    Header header =
        Records.with(Records.with(plain, "height", height), "nextCommittee", next.hash());
    return new CertifiedHeader(header, SignerStage.commit(header));
  }
}

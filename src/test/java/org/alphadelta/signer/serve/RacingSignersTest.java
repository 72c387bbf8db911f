package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ACTIVATION;
import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.attestation;
import static org.alphadelta.signer.serve.SignerStage.transaction;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two signers share one register. The fast one acts after the slow one has signed in memory. */
class RacingSignersTest {
  private static final String BUSY = SignerMessage.Refused.BUSY;
  private static final String OTHER_CONTENT = "sign-other-content";
  private static final SignerMessage.Sign YES = yes(0, TARGET, TARGET);
  private static final SignerMessage.Sign NO =
      transaction(1, new Payload.CastVote(CERTIFICATE.proposal(), Ballot.NO));

  private final MemoryStateStore register = new MemoryStateStore();
  private SignerStage slow;
  private SignerStage fast;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    StateMaintenance.declareNeverSigned(register);
    slow = open(directory.resolve("slow"));
    fast = open(directory.resolve("fast"));
  }

  private SignerStage open(Path directory) throws IOException {
    SignerHome home = SignerHome.of(directory);
    home.write(SignerStage.settings());
    SignerStage signer = new SignerStage(home, register);
    signer.approve(Permission.forGenesis(SOURCE.id()));
    signer.mark();
    return signer;
  }

  private static Vote vote(GenesisPair block) {
    return new Vote(VoteType.PREVOTE, 1, 0, Optional.of(block.id().alpha()), FIRST);
  }

  private static String prevote(SignerStage signer, GenesisPair block) {
    return SignerStage.code(
        signer.service.sign(
            new SignerMessage.SignConsensus(
                ALPHA,
                SignRequest.of(vote(block), Optional.empty(), List.of()),
                Optional.empty())));
  }

  private static String showSignedPrevote(SignerStage signer) {
    var seen =
        new OwnMessage.OfVote(
            new SignedVote(
                vote(TARGET), Actors.pair(FIRST).sign(vote(TARGET).signingBytes(ALPHA))));
    return SignerStage.code(
        signer.service.syncCommitteeAndReturnState(
            new SignerMessage.Recall(
                SOURCE.alpha().header(), SOURCE.committee(), List.of(), Optional.of(seen))));
  }

  @Test
  void signOneVoteAtAPosition() {
    register.beforeNextCommit(() -> prevote(fast, TARGET));
    assertThat(prevote(slow, RIVAL)).isEqualTo(OTHER_CONTENT);
    assertThat(prevote(slow, TARGET)).isEqualTo(DONE);
  }

  @Test
  void signNoNoAfterAYes() throws IOException {
    slow.approve(NO);
    register.beforeNextCommit(() -> fast.vote(TARGET));
    assertThat(slow.answer(NO)).isEqualTo(GovernanceRejections.YES_IS_FINAL);
  }

  @Test
  void attestOneGenesis() throws IOException {
    GenesisPair second = Pairs.testnet(3);
    slow.approve(Permission.forGenesis(second.id()));
    assertThat(List.of(slow.send(second), fast.send(SOURCE))).containsOnly(DONE);
    register.beforeNextCommit(() -> fast.answer(attestation(SOURCE, FIRST)));
    assertThat(slow.answer(attestation(second, SECOND))).isEqualTo("signer-attested-another");
  }

  @Test
  void aWithdrawalFailsIfTheYesIsSignedMeanwhile() throws IOException {
    Hash id = slow.approve(YES);
    register.beforeNextCommit(() -> fast.answer(YES));
    assertThatThrownBy(() -> slow.approvals.withdraw(id)).isInstanceOf(OperatorError.class);
    assertThat(slow.events(id)).containsExactly(SignerLog.Event.APPROVED);
  }

  @Test
  void aRefusalIsConfirmedToo() throws IOException {
    assertThat(slow.answer(YES)).isEqualTo(ASKS);
    register.beforeNextCommit(fast::approveTheOnlyRequest);
    assertThat(slow.answer(YES)).isEqualTo(DONE);
  }

  @Test
  void aStaleReadSuspendsNobody() {
    register.beforeNextCommit(() -> prevote(fast, TARGET));
    assertThat(showSignedPrevote(slow)).isEqualTo(DONE);
    assertThat(register.readValidator().suspension()).isEmpty();
  }

  @Test
  void aSuspensionHoldsAtTheOtherSigner() {
    register.beforeNextCommit(() -> showSignedPrevote(fast));
    assertThat(prevote(slow, RIVAL)).isEqualTo("signer-state-behind");
  }

  @Test
  void aSignerThatCannotStoreItsSuspensionSignsNothing() {
    register.refusesValidatorWrites = true;
    assertThat(List.of(showSignedPrevote(slow), prevote(slow, RIVAL))).containsOnly(BUSY);
    register.refusesValidatorWrites = false;
    assertThat(prevote(slow, RIVAL)).isEqualTo("signer-state-behind");
  }

  @Test
  void anUnknownOutcomeReleasesNoSignature() {
    register.losesAnswers = true;
    assertThat(prevote(slow, TARGET)).isEqualTo(BUSY);
    register.losesAnswers = false;
    assertThat(List.of(prevote(slow, RIVAL), prevote(fast, TARGET)))
        .containsExactly(OTHER_CONTENT, DONE);
  }

  @Test
  void theFinalStopReportsAVoteThatCameFirst() {
    register.beforeNextCommit(() -> prevote(fast, TARGET));
    assertThat(StateMaintenance.stopForGood(register).records())
        .anyMatch(record -> record.last().isPresent());
  }

  @Test
  void theFinalStopEndsAVoteUnderWayAndThoseOfALateUpgrade() throws IOException {
    fast.vote(TARGET);
    register.beforeNextCommit(() -> StateMaintenance.stopForGood(register));
    assertThat(prevote(slow, TARGET)).isEqualTo("sign-barred");
    assertThat(fast.send(CERTIFICATE)).isEqualTo(DONE);
    assertThat(slow.prevote(TARGET.alpha(), Optional.empty())).isEqualTo("sign-barred");
  }

  @Test
  void aLaggingNodeThatRepeatsAnUpgradeChangesNothing() throws IOException {
    fast.vote(TARGET);
    prevote(fast, TARGET);
    register.beforeNextCommit(
        () -> List.of(fast.send(CERTIFICATE), fast.prevote(TARGET.alpha(), Optional.empty())));
    assertThat(slow.send(CERTIFICATE)).isEqualTo(DONE);
    assertThat(register.readChain(TARGET.id().chain(ChainKind.ALPHA)).orElseThrow().record().last())
        .isPresent();

    register.refusesValidatorWrites = true;
    assertThat(List.of(slow.send(SOURCE), slow.send(CERTIFICATE), showSignedPrevote(slow)))
        .containsOnly(DONE);
    assertThat(
            slow.mark(
                new CommitteeChange(
                    CERTIFICATE.activation(), CERTIFICATE.commit(), CERTIFICATE.stayers())))
        .contains((long) ACTIVATION);
  }
}

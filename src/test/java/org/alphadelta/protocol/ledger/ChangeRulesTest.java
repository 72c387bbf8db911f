package org.alphadelta.protocol.ledger;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.governance.Ballot.NO;
import static org.alphadelta.protocol.governance.Ballot.YES;
import static org.alphadelta.protocol.ledger.TestChains.PARAMETERS;
import static org.alphadelta.protocol.ledger.TestChains.VERIFIER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChange.Add;
import org.alphadelta.protocol.governance.ValidatorChange.Leave;
import org.alphadelta.protocol.governance.ValidatorChange.Remove;
import org.alphadelta.protocol.governance.ValidatorChange.Replace;
import org.alphadelta.protocol.governance.ValidatorChange.Rotate;
import org.alphadelta.protocol.governance.ValidatorChange.SetParameters;
import org.alphadelta.protocol.governance.ValidatorChange.SetRole;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;

/**
 * Validator changes in real blocks. Validators 1 to 4 are governors, and 5 is a public validator.
 */
class ChangeRulesTest {
  private TestChains chains = new TestChains(committee(4, 1), 0);

  @Test
  void addsAValidatorAtTheStatedHeightOnceItHasConfirmed() {
    Hash id = propose(1, add(6));
    vote(id, YES, 1, 2, 3);
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.OPEN);

    send(6, new Payload.ConfirmSync(id, change(id).challenges().getLast()));
    chains.alphaBlock();
    long effective = change(id).effectiveHeight().orElseThrow();
    chains.alphaTo(effective);

    assertThat(chains.alpha.committees().at(effective - 1)).isEqualTo(committee(4, 1));
    assertThat(chains.alpha.committees().at(effective)).isEqualTo(committee(4, 2));
    assertThat(chains.alpha.split()).isEmpty();
  }

  @Test
  void acceptsOnlyARecentBlockFromTheIncomingKeyAsConfirmation() {
    chains = TestChains.with(committee(4, 1), Records.with(PARAMETERS, "votingPeriod", 80L));
    Hash id = propose(1, add(6));
    chains.alphaBlock();
    BlockId first = change(id).challenges().getLast();
    assertThat(first.hash()).isEqualTo(chains.alphaHeads.get((int) first.height()).hash());
    assertThat(refusal(1, new Payload.ConfirmSync(id, first)))
        .isEqualTo("confirmation-not-awaited");
    assertThat(refusal(6, new Payload.ConfirmSync(id, new BlockId(first.height(), id))))
        .isEqualTo("not-in-sync");

    chains.alphaTo(first.height() + 64);

    assertThat(refusal(6, new Payload.ConfirmSync(id, first))).isEqualTo("not-in-sync");
    send(6, new Payload.ConfirmSync(id, change(id).challenges().getLast()));
  }

  @Test
  void newFeesStartAfterTheNoticeOnAlphaAndAfterTheClosingBlockOnDelta() {
    Hash id = won(1, setting("transferFee", 7L));
    long noticeEnds = chains.alpha.height() + PARAMETERS.notice();
    vote(id, YES, 4); // a later Yes does not move the notice
    long effective = noticeEnds + 1 + ChangeRules.DELAY_BLOCKS;
    chains.alphaTo(effective - 2);
    Payload pay = TestChains.pay(v(2), 10);

    send(5, pay);
    assertThat(chains.alpha.state().account(v(5)).balance()).isEqualTo(989);
    send(5, pay);
    assertThat(chains.alpha.state().account(v(5)).balance()).isEqualTo(972);

    chains.deltaBlock(TestChains.sign(chains.delta, pair(5), pay));
    chains.deltaBlock(TestChains.sign(chains.delta, pair(5), pay));
    assertThat(chains.delta.state().account(v(5)).balance()).isEqualTo(972);
    assertThat(chains.delta.nextEpoch()).isEqualTo(1);
  }

  @Test
  void votedParametersOutliveAChangeOfMembersAndASplit() {
    SetParameters fee = setting("transferFee", 7L);
    settle(won(1, fee));
    assertThat(refusal(1, setting("memoByteFee", 2L))).isEqualTo("parameters-outdated");
    settle(won(1, new SetRole(v(4), Role.PUBLIC, Optional.empty())));
    assertThat(chains.alpha.parameters()).isEqualTo(fee.after());

    chains.upgrade(chains.terms(chains.alpha.height() + 20), List.of(1, 2, 3, 5));

    assertThat(chains.alpha.committee())
        .isEqualTo(Committee.of(List.of(new Member(v(4), Role.PUBLIC))).with(fee.after()));
  }

  @Test
  void refusesParametersThatAreUnchangedOrOutOfBounds() {
    assertThat(refusal(1, setting("transferFee", 1L))).isEqualTo("same-parameters");
    assertThat(refusal(1, setting("votingPeriod", 4L))).isEqualTo("parameter-out-of-bounds");
    assertThat(refusal(5, setting("transferFee", 7L))).isEqualTo("not-a-governor");
  }

  @Test
  void aRemovalThatWinsInTheLastBlockOfTheNoticeLapsesNewParameters() {
    Hash id = won(1, setting("transferFee", 7L));
    chains.alphaTo(change(id).noticeEndsHeight() - 2);

    Hash removal = won(2, new Remove(v(5), Optional.empty()));
    chains.alphaBlock();

    assertThat(change(removal).status()).isEqualTo(ChangeStatus.SCHEDULED);
    assertThat(change(id).status()).isEqualTo(ChangeStatus.LAPSED);
  }

  @Test
  void aRotationWaitsForParametersThatHaveWonTheirVote() {
    Hash id = propose(1, setting("transferFee", 7L));
    Hash rotation = propose(5, rotation(5, 6));
    chains.alphaTo(change(id).votingEndsHeight() - 1);
    vote(id, YES, 1, 2, 3);

    assertThat(settle(id)).isLessThan(settle(rotation));
  }

  @Test
  void aSeriesOfNoticePeriodsDoesNotBlockARotation() {
    Hash first = won(1, setting("rulesVersion", 2));
    Hash rotation = propose(5, rotation(5, 6));
    chains.alphaTo(change(first).expiryHeight() - 4);
    Hash second = won(2, setting("rulesVersion", 2));

    settle(rotation);

    assertThat(change(first).status()).isEqualTo(ChangeStatus.EXPIRED);
    assertThat(change(second).status()).isEqualTo(ChangeStatus.LAPSED);
  }

  @Test
  void aNewVersionNeedsAllFiveValidatorsInOneRollCallAfterTheNotice() {
    Hash id = won(1, setting("rulesVersion", 2));
    Payload early = answer(id);
    assertThat(refusal(6, early)).isEqualTo("confirmation-not-awaited");
    sendAll(early, 1, 2, 3, 4, 5);
    assertThat(refusal(1, early)).isEqualTo("confirmation-not-awaited");
    chains.alphaTo(change(id).noticeEndsHeight() + 1);
    assertThat(refusal(5, early)).isEqualTo("not-in-sync");

    sendAll(answer(id), 1, 2, 3, 4);
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.OPEN);

    send(5, answer(id));
    settle(id);
    assertThat(chains.alpha.parameters().rulesVersion()).isEqualTo(2);
  }

  @Test
  void answersToDifferentRollCallsDoNotAddUp() {
    ChainParameters slow = Records.with(PARAMETERS, "votingPeriod", 80L);
    chains = TestChains.with(committee(4, 2), slow);
    Hash id =
        won(1, new SetParameters(slow, Records.with(slow, "rulesVersion", 2), Optional.empty()));
    chains.alphaTo(change(id).noticeEndsHeight() + 1);
    sendAll(answer(id), 1, 2, 3, 4);
    chains.alphaTo(change(id).noticeEndsHeight() + 33);

    sendAll(answer(id), 3, 4, 5, 6);
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.OPEN);

    send(1, answer(id));
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.SCHEDULED);
  }

  @Test
  void aVotedLimitCapsTheBlocksThatAreBuiltAndAccepted() {
    settle(won(1, setting("maxBlockBytes", ChainParameters.MIN_BLOCK_BYTES)));
    List<SignedTransaction> many =
        LongStream.range(0, 450)
            .mapToObj(
                i -> TestChains.sign(chains.alpha.chain(), pair(5), i, TestChains.pay(v(5), 1)))
            .toList();
    BlockContext next = chains.alpha.nextBlockContext(Optional.empty());
    SignatureVerifier any = (key, message, signature) -> true;

    List<SignedTransaction> taken =
        Execution.selectTransactions(chains.alpha.state(), next, many, any).transactions();

    assertThat(taken).hasSizeBetween(200, many.size() - 1);
    assertThat(Execution.execute(chains.alpha.state(), next, taken, any))
        .isInstanceOf(ExecutionResult.Done.class);
    assertThat(
            Execution.execute(chains.alpha.state(), next, many.subList(0, taken.size() + 1), any))
        .isInstanceOfSatisfying(
            ExecutionResult.Refused.class,
            refused -> assertThat(refused.rejection().code()).isEqualTo("block-too-large"));
    assertThat(BlockLimits.MAX_TRANSACTION_BYTES).isLessThan(ChainParameters.MIN_BLOCK_BYTES);
  }

  @Test
  void expiresWithoutSixtySevenPercentOfAllGovernors() {
    Hash id = propose(1, new Remove(v(5), Optional.empty()));
    vote(id, YES, 1, 2);
    assertThat(refusal(5, new Payload.VoteOnChange(id, YES))).isEqualTo("not-a-governor");
    assertThat(refusal(2, new Payload.VoteOnChange(id, YES))).isEqualTo("already-voted");
    chains.alphaTo(change(id).votingEndsHeight());
    assertThat(refusal(3, new Payload.VoteOnChange(id, YES))).isEqualTo("change-not-open");
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.EXPIRED);
  }

  @Test
  void countsAVoteInTheLastBlockOfVoting() {
    Hash id = propose(1, new Remove(v(5), Optional.empty()));
    chains.alphaTo(change(id).votingEndsHeight() - 1);
    vote(id, YES, 1, 2, 3);
    chains.alphaBlock();
    assertThat(change(id).status()).isEqualTo(ChangeStatus.SCHEDULED);
  }

  @Test
  void pausesAProposerAfterARejectionOrAWithdrawal() {
    Hash rejected = propose(1, new Remove(v(5), Optional.empty()));
    Hash withdrawn = propose(2, new Remove(v(5), Optional.empty()));
    assertThat(refusal(1, new Remove(v(4), Optional.empty()))).isEqualTo("change-already-open");
    vote(rejected, NO, 3, 4);
    vote(withdrawn, NO, 2);

    assertThat(change(rejected).status()).isEqualTo(ChangeStatus.REJECTED);
    assertThat(change(withdrawn).status()).isEqualTo(ChangeStatus.WITHDRAWN);
    assertThat(refusal(1, new Remove(v(5), Optional.empty()))).isEqualTo("resubmission-pause");
    assertThat(refusal(2, new Remove(v(5), Optional.empty()))).isEqualTo("resubmission-pause");
  }

  @Test
  void keepsAProposerPausedAcrossARotation() {
    chains = TestChains.with(committee(4, 1), Records.with(PARAMETERS, "resubmissionPause", 50L));
    vote(propose(4, new Remove(v(5), Optional.empty())), NO, 4);
    send(
        4,
        new Payload.WithdrawProposal(
            chains
                .terms(90)
                .id(
                    chains.alpha.chain(),
                    v(4),
                    send(4, new Payload.SubmitProposal(chains.terms(90))))));
    settle(propose(4, rotation(4, 7)));

    assertThat(refusal(7, new Remove(v(5), Optional.empty()))).isEqualTo("resubmission-pause");
    assertThat(refusal(7, new Payload.SubmitProposal(chains.terms(90))))
        .isEqualTo("resubmission-pause");
  }

  @Test
  void refusesImpossibleChanges() {
    Application forged =
        new Application(v(7), Optional.empty(), application(6).signature(), Optional.empty());
    Application elsewhere = Application.sign(chains.delta.chain(), pair(6), Optional.empty());

    assertThat(refusal(5, add(6))).isEqualTo("not-a-governor");
    assertThat(refusal(6, new Leave(v(6)))).isEqualTo("not-a-member");
    assertThat(refusal(1, new Leave(v(2)))).isEqualTo("not-the-validator");
    assertThat(refusal(1, new Remove(v(6), Optional.empty()))).isEqualTo("unknown-validator");
    assertThat(refusal(1, new SetRole(v(5), Role.PUBLIC, Optional.empty()))).isEqualTo("same-role");
    assertThat(refusal(1, add(5))).isEqualTo("already-a-member");
    assertThat(refusal(1, new Rotate(v(1), application(6)))).isEqualTo("other-application");
    assertThat(refusal(1, new Add(rotation(2, 6).application(), Role.PUBLIC, Optional.empty())))
        .isEqualTo("other-application");
    assertThat(refusal(1, new Add(forged, Role.PUBLIC, Optional.empty())))
        .isEqualTo("bad-signature");
    assertThat(refusal(1, new Add(elsewhere, Role.PUBLIC, Optional.empty())))
        .isEqualTo("bad-signature");
  }

  @Test
  void neverLosesItsLastGovernor() {
    chains = new TestChains(committee(2, 1), 0);
    Hash first = propose(1, new Leave(v(1)));
    Hash second = propose(2, new Leave(v(2)));
    settle(first);

    assertThat(change(second).status()).isEqualTo(ChangeStatus.LAPSED);
    assertThat(refusal(2, new Leave(v(2)))).isEqualTo("no-governor-left");
    assertThat(refusal(2, new Remove(v(2), Optional.empty()))).isEqualTo("no-governor-left");
    assertThat(refusal(2, new SetRole(v(2), Role.PUBLIC, Optional.empty())))
        .isEqualTo("no-governor-left");
  }

  @Test
  void acceptsNoChangeBeforeDeltaMayStart() {
    chains = new TestChains(committee(4, 1), 3);
    assertThat(refusal(5, new Leave(v(5)))).isEqualTo("too-early");
  }

  @Test
  void keepsIdentityAndRoleAcrossRotationsAndNeverTakesAKeyBack() {
    settle(propose(4, rotation(4, 6)));
    settle(propose(6, rotation(6, 7)));

    assertThat(chains.alpha.committee()).isEqualTo(Actors.rotated(committee(4, 1), 4, 7));
    assertThat(chains.alpha.committee().key(new ValidatorId(v(4)))).contains(v(7));
    assertThat(refusal(7, rotation(7, 4))).isEqualTo("key-retired");
    assertThat(refusal(1, add(6))).isEqualTo("key-retired");
    assertThat(refusal(1, new Payload.SubmitProposal(chains.terms(90)))).isEqualTo("key-retired");
    assertThat(refusal(4, new Remove(v(1), Optional.empty()))).isEqualTo("not-a-member");
  }

  @Test
  void limitsTheRateOfRotations() {
    chains = TestChains.with(committee(1, 0), Records.with(PARAMETERS, "votingPeriod", 60L));
    for (int key = 1; key <= ChangeRules.MAX_ROTATIONS; key++) {
      settle(propose(key, rotation(key, key + 1)));
    }
    assertThat(refusal(4, rotation(4, 5))).isEqualTo("too-many-rotations");
    chains.alphaTo(changes().effective().firstKey() + 60);
    propose(4, rotation(4, 5));
  }

  @Test
  void replacesAStolenKeyAlthoughTheThiefRotatesFirst() {
    chains = TestChains.with(committee(4, 1), Records.with(PARAMETERS, "votingPeriod", 20L));
    settle(propose(4, rotation(4, 6)));
    Hash dodge = propose(6, rotation(6, 7));
    Hash id = propose(1, new Replace(v(4), application(8), Optional.empty()));
    chains.alphaBlock();
    send(8, new Payload.ConfirmSync(id, change(id).challenges().getLast()));
    chains.alphaTo(change(id).votingEndsHeight() - 1);
    vote(id, YES, 1, 2, 3);
    settle(id);

    assertThat(change(dodge).status()).isEqualTo(ChangeStatus.LAPSED);
    assertThat(chains.alpha.committee()).isEqualTo(Actors.rotated(committee(4, 1), 4, 8));
    assertThat(chains.alpha.committee().key(new ValidatorId(v(4)))).contains(v(8));
  }

  @Test
  void leavesAGapForProposalsBetweenRequests() {
    Hash first = propose(5, rotation(5, 6));
    propose(4, rotation(4, 7));
    settle(first);
    chains.alphaTo(chains.alpha.height() + 5);
    propose(1, new Remove(v(5), Optional.empty()));
  }

  @Test
  void doesNotLetProposalsHoldBackARotationForEver() {
    propose(1, new Remove(v(5), Optional.empty()));
    Hash id = propose(5, rotation(5, 6));
    long patience = change(id).createdAtHeight() + 2 * PARAMETERS.votingPeriod();
    for (int governor : List.of(2, 3, 4)) {
      chains.alphaTo(chains.alpha.height() + 2);
      propose(governor, new Remove(v(5), Optional.empty()));
    }
    settle(id);
    assertThat(change(id).closedAtHeight()).isEqualTo(patience + 1);
  }

  @Test
  void countsNoVoteForAnotherCommittee() {
    Hash upgrade = proposeUpgrade(60, 1, 2, 3, 5);
    Hash other = propose(2, new SetRole(v(5), Role.GOVERNOR, Optional.empty()));
    vote(other, YES, 1, 2);
    Hash id = propose(1, new Remove(v(4), Optional.empty()));
    vote(id, YES, 1, 2, 3);
    chains.alphaBlock();

    assertThat(change(other).status()).isEqualTo(ChangeStatus.LAPSED);
    assertThat(status(upgrade)).isEqualTo(ProposalStatus.LAPSED);
    long effective = change(id).effectiveHeight().orElseThrow();
    while (chains.alpha.nextHeight() < effective) {
      assertThat(refusal(2, new Remove(v(5), Optional.empty()))).isEqualTo("change-scheduled");
      assertThat(refusal(2, new Payload.SubmitProposal(chains.terms(70))))
          .isEqualTo("change-scheduled");
      chains.alphaBlock();
    }
    propose(2, new Remove(v(5), Optional.empty()));
  }

  @Test
  void checksNoRequestAgainstACommitteeThatItsBlockHasReplaced() {
    chains = new TestChains(committee(2, 1), 0);
    Hash id = propose(1, new Leave(v(1)));
    chains.alphaBlock();
    chains.alphaTo(change(id).effectiveHeight().orElseThrow() - 2);
    assertThat(refusal(2, new Leave(v(2)))).isEqualTo("change-scheduled");
  }

  @Test
  void doesNotLetARequestStopAnUpgradeThatHasWonItsVote() {
    Hash upgrade = proposeUpgrade(40, 1, 2, 3, 5);
    Hash id = propose(4, rotation(4, 7));
    chains.alphaTo(40);

    assertThat(status(upgrade)).isEqualTo(ProposalStatus.APPROVED);
    assertThat(change(id).status()).isEqualTo(ChangeStatus.LAPSED);
    assertThat(refusal(4, rotation(4, 7))).isEqualTo("upgrade-scheduled");
  }

  @Test
  void doesNotLetAFailedUpgradeHoldBackARequest() {
    Hash upgrade = proposeUpgrade(90, 1);
    settle(propose(4, rotation(4, 7)));
    assertThat(status(upgrade)).isEqualTo(ProposalStatus.LAPSED);
    assertThat(chains.alpha.height()).isLessThan(20);
  }

  @Test
  void doesNotLetAChangeStopAnUpgradeThatIsCertain() {
    Hash upgrade = proposeUpgrade(20, 1, 2, 3, 5);
    chains.alphaTo(16);
    Hash id = propose(1, new Remove(v(4), Optional.empty()));
    vote(id, YES, 1, 2, 3);
    assertThat(refusal(2, new Remove(v(5), Optional.empty()))).isEqualTo("upgrade-scheduled");
    chains.alphaTo(20);

    assertThat(status(upgrade)).isEqualTo(ProposalStatus.APPROVED);
    assertThat(change(id).status()).isEqualTo(ChangeStatus.LAPSED);
  }

  @Test
  void deltaClosesEveryChangeEvenWhenItLags() {
    chains.deltaBlock();
    long first = settle(propose(5, new Leave(v(5)))) - 1;
    long second = settle(propose(4, rotation(4, 6))) - 1;
    chains.alphaBlock();

    Block skipping =
        TestChains.edit(
            chains.build(chains.delta), "anchor", Optional.of(chains.view.newest().anchor()));
    assertThat(chains.verdict(chains.delta, skipping)).isInstanceOf(BlockVerdict.Invalid.class);
    assertThat(
            Stream.generate(chains::deltaBlock)
                .limit(3)
                .map(block -> block.block().header().anchor().orElseThrow().height()))
        .containsExactly(first, second, chains.alpha.height());
    assertThat(chains.delta.committee()).isEqualTo(chains.alpha.committee());
    assertThat(chains.delta.committees().lastHeightOf(v(4))).hasValue(3);
    assertThat(chains.delta.split()).isEmpty();
  }

  @Test
  void restoresTheSameChangesFromAStore() {
    settle(propose(4, rotation(4, 6)));
    settle(propose(5, new Leave(v(5))));
    MemoryStore store = new MemoryStore();
    chains.storeAlpha(store);
    ChainState state = chains.alpha.state();
    ValidatorChanges read =
        ChainState.of(state.network(), state.kind(), state.trees()).governance().changes();

    assertThat(ChainHead.restore(chains.alpha.origin(), store)).isEqualTo(chains.alpha);
    assertThat(read).isEqualTo(changes());
    assertThat(read.effective()).isEqualTo(changes().effective());
    assertThat(read.newestKey(v(4), Committee.EMPTY)).isEqualTo(v(6));
  }

  private Application application(int key) {
    return Application.sign(chains.alpha.chain(), pair(key), Optional.empty());
  }

  private Add add(int key) {
    return new Add(application(key), Role.PUBLIC, Optional.empty());
  }

  private Rotate rotation(int from, int to) {
    return new Rotate(
        v(from), Application.sign(chains.alpha.chain(), pair(to), Optional.of(v(from))));
  }

  private Hash propose(int sender, ValidatorChange change) {
    return change.id(
        chains.alpha.chain(), v(sender), send(sender, new Payload.ProposeChange(change)));
  }

  private Hash proposeUpgrade(long activation, Integer... yes) {
    ProposalTerms terms = chains.terms(activation);
    Hash id = terms.id(chains.alpha.chain(), v(1), send(1, new Payload.SubmitProposal(terms)));
    sendAll(new Payload.CastVote(id, YES), yes);
    return id;
  }

  private static SetParameters setting(String name, Object value) {
    return new SetParameters(PARAMETERS, Records.with(PARAMETERS, name, value), Optional.empty());
  }

  /** Proposes a change, and lets it win its vote. */
  private Hash won(int proposer, ValidatorChange change) {
    Hash id = propose(proposer, change);
    vote(id, YES, 1, 2, 3);
    return id;
  }

  private Payload answer(Hash id) {
    return new Payload.ConfirmSync(id, change(id).challenges().getLast());
  }

  private void vote(Hash id, Ballot ballot, Integer... voters) {
    sendAll(new Payload.VoteOnChange(id, ballot), voters);
  }

  private void sendAll(Payload payload, Integer... senders) {
    chains.alphaBlock(
        Stream.of(senders)
            .map(sender -> TestChains.sign(chains.alpha, pair(sender), payload))
            .toArray(SignedTransaction[]::new));
  }

  /** Includes a transaction in a block of its own, and returns its sequence number. */
  private long send(int sender, Payload payload) {
    SignedTransaction signed = TestChains.sign(chains.alpha, pair(sender), payload);
    chains.alphaBlock(signed);
    return signed.transaction().sequence();
  }

  /** Adds blocks until a change is effective, and returns its effective height. */
  private long settle(Hash id) {
    for (int i = 0; i < 50 && change(id).status() != ChangeStatus.EFFECTIVE; i++) {
      chains.alphaBlock();
    }
    assertThat(change(id).status()).isEqualTo(ChangeStatus.EFFECTIVE);
    return chains.alpha.nextHeight();
  }

  private String refusal(int sender, ValidatorChange change) {
    return refusal(sender, new Payload.ProposeChange(change));
  }

  /** Returns the code with which the next block would refuse a transaction. */
  private String refusal(int sender, Payload payload) {
    SignedTransaction signed = TestChains.sign(chains.alpha, pair(sender), payload);
    Rejection why =
        Execution.selectTransactions(
                chains.alpha.state(),
                chains.alpha.nextBlockContext(Optional.empty()),
                List.of(signed),
                VERIFIER)
            .refused()
            .get(signed.id());
    return why == null ? "accepted" : why.code();
  }

  private ValidatorChanges changes() {
    return chains.alpha.state().governance().changes();
  }

  private ChangeProposal change(Hash id) {
    return changes().get(id).orElseThrow();
  }

  private ProposalStatus status(Hash upgrade) {
    return chains.alpha.state().governance().proposal(upgrade).orElseThrow().status();
  }
}

package org.alphadelta.protocol.governance.governor;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Polls;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.junit.jupiter.api.Test;

class GovernorStateTest {
  private static final Committee C = committee(4, 1);
  private static final Hash CHAIN = Polls.CHAIN.genesis();

  /** The genesis computed from the parameter files at the moment the operator votes. */
  private Optional<GenesisPairId> onDisk = Optional.empty();

  private final List<GovernorEvent> journal = new ArrayList<>();
  private GovernorState state = GovernorState.EMPTY;
  private final Polls polls = new Polls(C);
  private final ProposalTerms terms = Polls.terms().build();
  private final Hash id = polls.submit(v(1), 0, terms);

  @Test
  void journalsWhatTheChainRecordsOnce() {
    assertThat(observe()).hasSize(1).first().isInstanceOf(GovernorEvent.ProposalRecorded.class);
    assertThat(observe()).isEmpty();
    polls.at(11).vote(v(2), id, Ballot.NO).vote(v(5), id, Ballot.YES);
    assertThat(observe())
        .hasSize(3)
        .last()
        .isEqualTo(
            new GovernorEvent.TallyRecorded(
                CHAIN, id, 11, new BallotCount(0, 1, 0), new BallotCount(1, 0, 0)));
    assertThat(observe()).isEmpty();
    polls.at(12).vote(v(2), id, Ballot.YES);
    assertThat(observe()).hasSize(2);
    polls.attest(v(2), id);
    assertThat(observe()).hasSize(1);
    polls.at(100).close();
    assertThat(observe())
        .containsExactly(new GovernorEvent.StatusRecorded(CHAIN, id, 100, ProposalStatus.REJECTED));
  }

  @Test
  void aNodeThatSleptJournalsTheSameEndInOneGo() {
    polls.at(11).vote(v(2), id, Ballot.NO).vote(v(5), id, Ballot.YES).attest(v(5), id);
    polls.at(100).close();
    assertThat(observe()).hasSize(6);
    assertThat(observe()).isEmpty();
    assertThat(state.journaledState(CHAIN))
        .as("nothing follows from the votes on a rejected proposal")
        .isEqualTo(polls.state.withProposalPruned(id, 100));
  }

  @Test
  void aNodeThatSleptPlacesEachEventInItsOwnBlockAndInOrder() {
    polls.at(11).vote(v(5), id, Ballot.YES).attest(v(5), id);
    polls.at(12).vote(v(2), id, Ballot.NO);
    polls.at(100).close();
    assertThat(observe())
        .map(event -> ((FromBlock) event).place().height())
        .endsWith(11L, 11L, 12L, 12L, 100L);
  }

  @Test
  void aReplayOfTheJournalGivesTheSameState() {
    observe();
    prepare();
    castAndSign(Ballot.YES);
    polls.vote(v(2), id, Ballot.YES);
    observe();
    GovernorState replayed = GovernorState.EMPTY;
    for (GovernorEvent event : journal) {
      replayed = replayed.withEvent(event);
    }
    assertThat(replayed.journaledState(CHAIN)).isEqualTo(polls.state);
    assertThat(replayed.ownVote(id)).isEqualTo(state.ownVote(id));
    assertThat(replayed.storedParameterFiles()).hasSize(2);
    assertThat(
            replayed.decide(
                new GovernorCommand.Observe(
                    CHAIN, polls.height, polls.state, CommitteeHistory.of(C))))
        .isEqualTo(new GovernorDecision.Decided(List.of()));
  }

  @Test
  void yesNeedsBothParameterFilesAndARebuildThatMatches() {
    observe();
    assertThat(missing(decideVote(Ballot.YES))).isEqualTo("parameters-not-pinned");
    take(state.decide(new GovernorCommand.PinParameters(CHAIN, terms.alphaParams(), 9)));
    assertThat(missing(decideVote(Ballot.YES))).isEqualTo("parameters-not-pinned");
    take(state.decide(new GovernorCommand.PinParameters(CHAIN, terms.deltaParams(), 9)));
    onDisk = Optional.of(expected());
    assertThat(code(decideVote(Ballot.YES))).isEqualTo("genesis-not-rebuilt");
    prepare();
    for (GenesisPairId other :
        List.of(Records.with(expected(), "alpha", id), Records.with(expected(), "delta", id))) {
      onDisk = Optional.of(other);
      assertThat(code(decideVote(Ballot.YES))).isEqualTo("genesis-differs");
    }
    onDisk = Optional.empty();
    assertThat(code(decideVote(Ballot.YES))).as("lost since").isEqualTo("genesis-not-rebuilt");
    onDisk = Optional.of(expected());
    castAndSign(Ballot.YES);
    assertThat(state.ownVote(id).orElseThrow().ballot()).isEqualTo(Ballot.YES);
  }

  @Test
  void theDeltaFileAloneIsNotEnoughForAYes() {
    observe();
    take(state.decide(new GovernorCommand.PinParameters(CHAIN, terms.deltaParams(), 9)));
    assertThat(missing(decideVote(Ballot.YES))).isEqualTo("parameters-not-pinned");
  }

  @Test
  void aYesJournalsTheGenesisOfThisBuildWhereAnEarlierOneComputedAnother() {
    observe();
    pinAndRebuild(id, id);
    onDisk = Optional.of(expected());
    castAndSign(Ballot.YES);
    polls.vote(v(2), id, Ballot.YES);
    assertThat(take(decideReadiness()))
        .containsExactly(
            new GovernorEvent.ReadinessAttested(
                CHAIN,
                id,
                terms.alphaExpectedHash(),
                terms.deltaExpectedHash(),
                Optional.of(v(2))));
  }

  @Test
  void noAndAbstainNeedNoParameters() {
    observe();
    castAndSign(Ballot.NO);
    castAndSign(Ballot.ABSTAIN);
    assertThat(state.ownVote(id).orElseThrow().ballot()).isEqualTo(Ballot.ABSTAIN);
  }

  @Test
  void aVoteIsNotJournaledBeforeItIsSigned() {
    observe();
    prepare();
    for (Ballot ballot : Ballot.values()) {
      assertThat(take(decideVote(ballot))).isEmpty();
    }
  }

  @Test
  void aYesThatOnlyTheChainRemembersIsFinalToo() {
    observe();
    prepare();
    polls.vote(v(2), id, Ballot.YES);
    assertThat(code(decideVote(Ballot.YES))).isEqualTo("yes-is-final");
    assertThat(code(decideVote(Ballot.NO))).isEqualTo("yes-is-final");
  }

  @Test
  void refusesALateVoteByTheHeightThatCouldIncludeIt() {
    observe();
    prepare();
    polls.at(36);
    assertThat(code(decideVote(Ballot.YES))).isEqualTo("voting-over");
  }

  @Test
  void aSignedYesIsJournaledOnceAndOnlyAfterTheRebuild() {
    observe();
    var signed = new GovernorCommand.RecordSignedVote(CHAIN, v(2), id, Ballot.YES);
    take(state.decide(signed));
    assertThat(state.ownVote(id)).isEmpty();

    prepare();
    take(state.decide(signed));
    take(state.decide(signed));

    assertThat(journal).filteredOn(GovernorEvent.VoteCast.class::isInstance).hasSize(1);
  }

  @Test
  void aChangeThatTheChainWouldRefuseIsNotDecided() {
    observe();
    prepare();
    castAndSign(Ballot.NO);
    polls.vote(v(2), id, Ballot.NO).vote(v(2), id, Ballot.ABSTAIN);
    polls.vote(v(2), id, Ballot.NO).vote(v(2), id, Ballot.ABSTAIN);
    observe();

    assertThat(observe()).as("the changed vote is journaled once").isEmpty();
    assertThat(code(decideVote(Ballot.NO))).isEqualTo("too-many-vote-changes");
    castAndSign(Ballot.YES);
    assertThat(state.hasVotedYes(id, List.of())).isTrue();
  }

  @Test
  void readinessFollowsTheOwnYesOnceAndIsSentUntilTheChainHoldsIt() {
    observe();
    prepare();
    assertThat(state.proposalsNeedingReadinessReport(polls.state, v(2), 11, 5)).isEmpty();
    assertThat(code(decideReadiness())).isEqualTo("readiness-without-yes");
    polls.vote(v(2), id, Ballot.YES);
    assertThat(state.proposalsNeedingReadinessReport(polls.state, v(2), 95, 5)).containsExactly(id);
    assertThat(state.proposalsNeedingReadinessReport(polls.state, v(2), 96, 5)).isEmpty();
    take(decideReadiness());
    assertThat(code(decideReadiness())).isEqualTo("already-decided");
    assertThat(state.proposalsNeedingReadinessReport(polls.state, v(2), 11, 5)).isEmpty();
    assertThat(state.readinessToSend(CHAIN, polls.state, v(2), 11, 5)).hasSize(1);
    polls.attest(v(2), id);
    assertThat(state.readinessToSend(CHAIN, polls.state, v(2), 11, 5)).isEmpty();
  }

  @Test
  void aClosedProposalLeavesOnlyItsClosingHeight() {
    GovernanceState whileOpen = polls.state;
    observe();
    prepare();
    polls.at(100).close();
    observe();

    assertThat(state.storedParameterFiles()).isEmpty();
    assertThat(state.findRebuiltGenesis(id)).isEmpty();
    assertThat(state.journaledState(CHAIN).proposals()).isEmpty();
    assertThat(state.journaledState(CHAIN).closure(id)).isPresent();
    assertThat(observe()).isEmpty();
    assertThat(
            state.decide(new GovernorCommand.Observe(CHAIN, 11, whileOpen, CommitteeHistory.of(C))))
        .as("a chain that is behind the journal")
        .isEqualTo(new GovernorDecision.Decided(List.of()));
  }

  @Test
  void pinningAndRebuildingTwiceIsOneEvent() {
    observe();
    prepare();
    prepare();
    assertThat(journal.stream().filter(GovernorEvent.ParametersPinned.class::isInstance))
        .hasSize(2);
    assertThat(journal.stream().filter(GovernorEvent.GenesisRebuilt.class::isInstance)).hasSize(1);
  }

  private GenesisPairId expected() {
    return new GenesisPairId(
        terms.targetNetwork(),
        terms.targetGeneration(),
        terms.alphaExpectedHash(),
        terms.deltaExpectedHash());
  }

  private void prepare() {
    onDisk = Optional.of(expected());
    pinAndRebuild(terms.alphaExpectedHash(), terms.deltaExpectedHash());
  }

  private void pinAndRebuild(Hash alpha, Hash delta) {
    take(state.decide(new GovernorCommand.PinParameters(CHAIN, terms.alphaParams(), 9)));
    take(state.decide(new GovernorCommand.PinParameters(CHAIN, terms.deltaParams(), 9)));
    take(state.decide(new GovernorCommand.RecordRebuild(CHAIN, id, alpha, delta)));
  }

  @Test
  void aYesWaitsOnlyForObstaclesThatPassByThemselves() {
    Rejection download = GovernanceRejections.accountsMissing("5 accounts");
    Rejection junk = GovernanceRejections.proposalYieldsNoGenesis("It is junk");
    Rejection founders = GovernanceRejections.attestationsMissing(1, List.of());
    observe();
    assertThat(decideVote(Ballot.YES, Optional.of(download), Optional.empty()))
        .isEqualTo(new GovernorDecision.Postponed(download));
    assertThat(decideVote(Ballot.YES, Optional.of(junk), Optional.of(founders)))
        .isEqualTo(new GovernorDecision.Refused(junk));

    prepare();
    assertThat(decideVote(Ballot.YES, Optional.empty(), Optional.of(founders)))
        .isEqualTo(new GovernorDecision.Postponed(founders));
    assertThat(take(decideVote(Ballot.NO, Optional.of(junk), Optional.of(founders)))).isEmpty();
  }

  private static String missing(GovernorDecision decision) {
    return ((GovernorDecision.Postponed) decision).missing().code();
  }

  private void castAndSign(Ballot ballot) {
    take(decideVote(ballot));
    take(state.decide(new GovernorCommand.RecordSignedVote(CHAIN, v(2), id, ballot)));
  }

  private GovernorDecision decideVote(Ballot ballot) {
    return decideVote(ballot, Optional.empty(), Optional.empty());
  }

  private GovernorDecision decideVote(
      Ballot ballot, Optional<Rejection> obstacle, Optional<Rejection> uncertifiable) {
    return state.decide(
        new GovernorCommand.CastVote(
            polls.context(), polls.state, v(2), id, ballot, onDisk, obstacle, uncertifiable));
  }

  private GovernorDecision decideReadiness() {
    return state.decide(
        new GovernorCommand.AttestReadiness(polls.context(), polls.state, v(2), id));
  }

  private List<GovernorEvent> observe() {
    return take(
        state.decide(
            new GovernorCommand.Observe(CHAIN, polls.height, polls.state, CommitteeHistory.of(C))));
  }

  private List<GovernorEvent> take(GovernorDecision decision) {
    assertThat(decision).isInstanceOf(GovernorDecision.Decided.class);
    List<GovernorEvent> events = ((GovernorDecision.Decided) decision).events();
    journal.addAll(events);
    events.forEach(e -> state = state.withEvent(e));
    return events;
  }

  private static String code(GovernorDecision decision) {
    assertThat(decision).isInstanceOf(GovernorDecision.Refused.class);
    return ((GovernorDecision.Refused) decision).rejection().code();
  }
}

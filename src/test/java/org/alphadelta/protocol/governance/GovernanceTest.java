package org.alphadelta.protocol.governance;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GovernanceTest {
  private static final Committee C = committee(4, 1);

  private final Polls polls = new Polls(C);
  private final Hash id = polls.submit(v(1), 0, Polls.terms().build());

  @Test
  void countsEachElectorateApart() {
    polls.vote(v(1), id, Ballot.YES).vote(v(2), id, Ballot.NO).vote(v(3), id, Ballot.ABSTAIN);
    polls.vote(v(5), id, Ballot.YES);
    assertThat(polls.proposal(id).governors()).isEqualTo(new BallotCount(1, 1, 1));
    assertThat(polls.proposal(id).publics()).isEqualTo(new BallotCount(1, 0, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "YES,YES,yes-is-final",
    "YES,NO,yes-is-final",
    "YES,ABSTAIN,yes-is-final",
    "NO,NO,same-ballot",
    "ABSTAIN,ABSTAIN,same-ballot",
    "NO,YES,ok",
    "NO,ABSTAIN,ok",
    "ABSTAIN,YES,ok",
    "ABSTAIN,NO,ok"
  })
  void yesIsFinalAndTheOthersMayChange(Ballot first, Ballot second, String code) {
    polls.vote(v(2), id, first);
    assertThat(polls.tryVote(v(2), id, second)).isEqualTo(code);
    Ballot counted = code.equals(Polls.OK) ? second : first;
    assertThat(polls.state.vote(id, v(2)).orElseThrow().ballot()).isEqualTo(counted);
    assertThat(polls.proposal(id).governors()).isEqualTo(BallotCount.NONE.plus(counted));
    assertThat(polls.state.votesOn(id)).hasSize(1);
  }

  @Test
  void aVoteSwitchesThreeTimesAndThenOnlyToYes() {
    polls.vote(v(2), id, Ballot.NO).vote(v(2), id, Ballot.ABSTAIN);
    polls.vote(v(2), id, Ballot.NO).vote(v(2), id, Ballot.ABSTAIN);

    assertThat(polls.at(35).tryVote(v(2), id, Ballot.NO)).isEqualTo("too-many-vote-changes");
    polls.vote(v(3), id, Ballot.NO).vote(v(3), id, Ballot.ABSTAIN);
    polls.vote(v(2), id, Ballot.YES);
    assertThat(polls.proposal(id).governors()).isEqualTo(new BallotCount(1, 0, 1));
  }

  @Test
  void votesCountUpToAndIncludingTheLastHeight() {
    polls.at(35).vote(v(2), id, Ballot.YES);
    polls.at(36);
    assertThat(polls.tryVote(v(3), id, Ballot.YES)).isEqualTo("voting-over");
    assertThat(polls.proposal(id).governors().yes()).isEqualTo(1);
  }

  @Test
  void outsidersAndUnknownOrClosedProposalsGetNoVote() {
    assertThat(polls.tryVote(v(6), id, Ballot.YES)).isEqualTo("not-a-member");
    assertThat(polls.tryVote(v(2), OTHER, Ballot.YES)).isEqualTo("unknown-proposal");
    polls.state = polls.state.withClosure(polls.proposal(id), ProposalStatus.WITHDRAWN, 11);
    assertThat(polls.tryVote(v(2), id, Ballot.YES)).isEqualTo("proposal-not-open");
  }

  @Test
  void onlyTheProposerWithdrawsAndOnlyWhileVotesCount() {
    assertThat(polls.tryWithdraw(v(2), id)).isEqualTo("not-the-proposer");
    assertThat(polls.at(36).tryWithdraw(v(1), id)).isEqualTo("voting-over");
    polls.at(35).withdraw(v(1), id);
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.WITHDRAWN);
    assertThat(polls.state.closure(id)).contains(new ClosedAt(35));
  }

  @Test
  void aWithdrawnProposalIsNotJudged() {
    polls.withdraw(v(1), id);
    assertThat(polls.at(100).close().approved()).isEmpty();
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.WITHDRAWN);
  }

  @Test
  void readinessNeedsAYesComesOnceAndBeforeTheFreeze() {
    assertThat(polls.tryAttest(v(2), id, OTHER, OTHER)).isEqualTo("readiness-without-yes");
    polls.vote(v(2), id, Ballot.NO);
    assertThat(polls.tryAttest(v(2), id, OTHER, OTHER)).isEqualTo("readiness-without-yes");
    polls.vote(v(2), id, Ballot.YES).vote(v(3), id, Ballot.YES);
    assertThat(polls.tryAttest(v(9), id, OTHER, OTHER)).isEqualTo("not-a-member");
    polls.at(95).attest(v(2), id);
    assertThat(polls.tryAttest(v(2), id, OTHER, OTHER)).isEqualTo("already-attested");
    polls.at(96);
    assertThat(polls.tryAttest(v(3), id, OTHER, OTHER)).isEqualTo("readiness-frozen");
  }

  @Test
  void divergentReadinessIsKeptForAllToSee() {
    polls.vote(v(2), id, Ballot.YES);
    polls.tryAttest(v(2), id, OTHER, OTHER);
    assertThat(polls.state.readiness(id, v(2))).contains(new Readiness(OTHER, OTHER, 10));
  }

  @Test
  void nothingIsJudgedBeforeOrAfterTheActivationHeight() {
    polls.yes(id, 1, 2, 3, 5);
    assertThat(polls.at(99).close().approved()).isEmpty();
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.OPEN);
    assertThat(polls.at(101).close().approved()).isEmpty();
    assertThat(polls.at(100).close().approved()).contains(id);
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.APPROVED);
    assertThat(polls.close().approved()).isEmpty();
  }

  @Test
  void tooFewYesRejectAtTheHeight() {
    polls.vote(v(1), id, Ballot.YES).vote(v(2), id, Ballot.YES).vote(v(5), id, Ballot.YES);
    assertThat(polls.at(100).close().approved()).isEmpty();
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.REJECTED);
    assertThat(polls.state.closure(id)).contains(new ClosedAt(100));
  }

  @Test
  void ofTwoAtOneHeightTheEarlierCreatedWins() {
    Hash later = polls.at(11).submit(v(2), 0, Polls.terms().build());
    everybodyWantsBoth(later);
    assertThat(polls.at(100).close().approved()).contains(id);
    assertThat(polls.status(later)).isEqualTo(ProposalStatus.LAPSED);
  }

  @Test
  void ofTwoCreatedTogetherTheLowerIdWins() {
    Hash other = polls.submit(v(2), 0, Polls.terms().build());
    everybodyWantsBoth(other);
    Hash lower = id.compareTo(other) < 0 ? id : other;
    assertThat(polls.at(100).close().approved()).contains(lower);
  }

  @Test
  void anEarlierOneThatFailsLeavesTheHeightToTheNext() {
    Hash later = polls.at(11).submit(v(2), 0, Polls.terms().build());
    polls.yes(later, 1, 2, 3, 5);
    assertThat(polls.at(100).close().approved()).contains(later);
    assertThat(polls.status(id)).isEqualTo(ProposalStatus.REJECTED);
  }

  @Test
  void afterOneApprovalAllOthersLapseAndTheChainTakesNoMore() {
    ProposalTerms far = Polls.terms().activation(500).build();
    Hash open = polls.submit(v(2), 0, far);
    Hash withdrawn = polls.submit(v(3), 0, far);
    polls.withdraw(v(3), withdrawn);
    polls.yes(id, 1, 2, 3, 5);
    polls.at(100).close();
    assertThat(polls.status(open)).isEqualTo(ProposalStatus.LAPSED);
    assertThat(polls.status(withdrawn)).isEqualTo(ProposalStatus.WITHDRAWN);
    assertThat(polls.at(200).tryVote(v(4), open, Ballot.YES)).isEqualTo("proposal-not-open");
    assertThat(polls.trySubmit(v(4), 9, far)).isEqualTo("upgrade-approved");
    assertThat(polls.at(500).close().approved()).isEmpty();
  }

  @Test
  void votesOnOneProposalDoNotTouchAnother() {
    Hash other = polls.submit(v(2), 0, Polls.terms().build());
    polls.vote(v(3), id, Ballot.YES).vote(v(3), other, Ballot.NO);
    assertThat(polls.state.yesVoters(id)).containsExactly(v(3));
    assertThat(polls.state.yesVoters(other)).isEmpty();
    assertThat(polls.state.votesOn(other)).hasSize(1);
  }

  private void everybodyWantsBoth(Hash other) {
    for (PublicKey key : C.keys()) {
      polls.vote(key, id, Ballot.YES).vote(key, other, Ballot.YES);
    }
  }
}

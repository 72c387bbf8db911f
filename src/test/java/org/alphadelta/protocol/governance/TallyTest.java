package org.alphadelta.protocol.governance;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TallyTest {
  private static final List<Ballot> BALLOTS = List.of(Ballot.YES, Ballot.NO, Ballot.ABSTAIN);

  private final Polls polls = new Polls(committee(4, 1));

  @Test
  void saysWhatIsNeededAndMissing() {
    Hash id = polls.submit(v(1), 0, Polls.terms().build());
    polls.vote(v(1), id, Ballot.YES).vote(v(4), id, Ballot.NO).vote(v(5), id, Ballot.YES);
    Tally tally = tally(polls, id, 20);
    assertThat(tally.needed()).isEqualTo(3);
    assertThat(tally.missing()).isEqualTo(2);
    assertThat(tally.canStillPass()).isTrue();
    assertThat(tally.governors()).isEqualTo(new Tally.Electorate(4, new BallotCount(1, 1, 0)));
    assertThat(tally.governors().countNotVoted()).isEqualTo(2);
    assertThat(tally.publics().countNotVoted()).isZero();
    assertThat(tally.committed()).containsExactlyInAnyOrder(v(1), v(5));
    assertThat(tally.stayers()).isEqualTo(committee(List.of(2, 3, 4), List.of()));
    assertThat(tally.remainingSeen()).containsExactly(v(4));
    assertThat(tally.rules()).hasSize(5);
  }

  @Test
  void afterVotingEndedWhatIsMissingStaysMissing() {
    Hash id = polls.submit(v(1), 0, Polls.terms().build());
    polls.vote(v(1), id, Ballot.YES).vote(v(2), id, Ballot.YES);
    assertThat(tally(polls, id, 34).canStillPass()).isTrue();
    assertThat(tally(polls, id, 35).canStillPass()).isFalse();
  }

  @Test
  void missingReadinessAfterTheFreezeCannotPass() {
    Hash id = polls.submit(v(1), 0, Polls.terms().readiness().build());
    polls.yes(id, 1, 2, 3, 5);
    polls.attest(v(1), id).attest(v(2), id).attest(v(3), id);
    assertThat(tally(polls, id, 94).canStillPass()).isTrue();
    assertThat(tally(polls, id, 95).canStillPass()).isFalse();
    polls.tryAttest(v(5), id, id, id);
    assertThat(tally(polls, id, 40).canStillPass()).isFalse();
    assertThat(tally(polls, id, 40).divergent()).containsExactly(v(5));
  }

  @Test
  void aClosedProposalPassesOnlyIfItDid() {
    Hash id = polls.submit(v(1), 0, Polls.terms().build());
    polls.yes(id, 1, 2, 3, 5);
    assertThat(tally(polls, id, 99).canStillPass()).isTrue();
    polls.at(100).close();
    assertThat(tally(polls, id, 100).canStillPass()).isTrue();
    polls.state = polls.state.withClosure(polls.proposal(id), ProposalStatus.REJECTED, 100);
    assertThat(tally(polls, id, 100).canStillPass()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0,0", "1,0", "2,0", "3,0", "4,1", "6,1", "7,2", "10,3"})
  void countsTheFaultsThatAChainTolerates(int members, int faults) {
    assertThat(Tally.Tolerance.of(committee(members, 0), members).faults()).isEqualTo(faults);
  }

  /**
   * Checks 400 random histories. If the tally says that a proposal cannot pass, it does not.
   * Otherwise some continuation makes it pass.
   */
  @Test
  @Tag("campaign")
  void canStillPassIsNeverWrong() {
    int impossible = 0;
    for (long seed = 0; seed < 400; seed++) {
      Random random = new Random(seed);
      Polls polls = new Polls(committee(1 + random.nextInt(5), random.nextInt(3)));
      TermsBuilder builder = TermsBuilder.from(Polls.CHAIN, polls.committee);
      ProposalTerms terms = random.nextBoolean() ? builder.readiness().build() : builder.build();
      Hash id = polls.submit(v(1), 0, terms);
      boolean could = true;
      for (long height = 11; height < 100; height++) {
        polls.at(height);
        for (PublicKey key : polls.committee.keys()) {
          act(polls, id, key, random);
        }
        boolean can = tally(polls, id, height).canStillPass();
        assertThat(could || !can).as("seed %d: became possible again at %d", seed, height).isTrue();
        could = can;
      }
      boolean approved = polls.at(100).close().approved().isPresent();
      assertThat(approved).as("seed %d", seed).isEqualTo(could);
      impossible += could ? 0 : 1;
    }
    assertThat(impossible).isBetween(40, 360);
  }

  private static void act(Polls polls, Hash id, PublicKey key, Random random) {
    int what = random.nextInt(40);
    if (what < BALLOTS.size()) {
      polls.tryVote(key, id, BALLOTS.get(what));
    } else if (what < 5) {
      ProposalTerms terms = polls.proposal(id).terms();
      Hash delta = random.nextInt(50) == 0 ? id : terms.deltaExpectedHash();
      polls.tryAttest(key, id, terms.alphaExpectedHash(), delta);
    }
  }

  private static Tally tally(Polls polls, Hash id, long height) {
    return Tally.of(
        polls.proposal(id),
        polls.state,
        polls.committee,
        Polls.PARAMETERS.freeze(),
        height,
        new TreeSet<>(List.of(v(1), v(4))));
  }

  @Test
  void aMemberThatStaysBehindGivesTheNewChainNoMargin() {
    Hash id = polls.submit(v(1), 0, TermsBuilder.from(Polls.CHAIN, polls.committee).build());
    assertThat(tally(polls, id, 20).oldChain().faults()).as("two of five sign").isZero();
    polls.yes(id, 1, 2, 3, 5);
    assertThat(tally(polls, id, 20).newChain().faults()).isZero();
    polls.yes(id, 4);
    assertThat(tally(polls, id, 20).newChain().faults()).isOne();
  }
}

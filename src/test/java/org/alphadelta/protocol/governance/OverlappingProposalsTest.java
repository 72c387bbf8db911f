package org.alphadelta.protocol.governance;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests several open proposals with close activation heights. Members vote, change their votes and
 * attest readiness, and proposers withdraw, each until the last possible height.
 */
@Tag("slow")
class OverlappingProposalsTest {
  private static final int STORIES = 300;
  private static final int LAST = 110;
  private static final Committee C = committee(4, 1);

  /** The predictions made so far, which must come true. */
  private static final class Promises {
    private final Map<Hash, Boolean> couldPass = new HashMap<>();
    private Optional<Long> scheduled = Optional.empty();

    void check(Polls polls, String when) {
      Optional<Long> now = ScheduledActivation.of(polls.state, Polls.PARAMETERS, C, polls.height);
      assertThat(now).as(when).isEqualTo(scheduled.or(() -> now));
      scheduled = now;
      for (Proposal proposal : polls.state.proposals().values()) {
        boolean can =
            Tally.canStillPass(proposal, polls.state, C, Polls.PARAMETERS.freeze(), polls.height);
        assertThat(couldPass.getOrDefault(proposal.id(), true) || !can)
            .as(when + ": became possible again")
            .isTrue();
        couldPass.put(proposal.id(), can);
        assertThat(proposal.governors().total() + proposal.publics().total())
            .as(when)
            .isEqualTo(polls.state.votesOn(proposal.id()).size());
      }
    }

    /** The proposals that were open before this height and could pass are those that do. */
    void kept(Polls polls, Governance.Closed closed, String when) {
      for (Proposal proposal : polls.state.proposals().values()) {
        if (polls.state.closure(proposal.id()).equals(Optional.of(new ClosedAt(polls.height)))) {
          assertThat(closed.approved().equals(Optional.of(proposal.id())))
              .as(when)
              .isEqualTo(couldPass.get(proposal.id()));
        }
      }
      assertThat(closed.approved().isPresent())
          .as(when)
          .isEqualTo(scheduled.equals(Optional.of(polls.height)));
    }
  }

  @Test
  @Tag("campaign")
  void atMostOneProposalIsApprovedAsPredictedAtItsFreeze() {
    int approved = 0;
    int withCompany = 0;
    for (long seed = 0; seed < STORIES; seed++) {
      Random random = new Random(seed);
      Polls polls = new Polls(C);
      Promises promises = new Promises();
      List<Hash> ids = new ArrayList<>();
      for (long height = 10; height <= LAST; height++) {
        String when = "seed " + seed + " at " + height;
        Governance.Closed closed = polls.at(height).close();
        promises.kept(polls, closed, when);
        if (closed.approved().isPresent()) {
          approved++;
          withCompany += polls.state.proposals().size() > 1 ? 1 : 0;
        }
        propose(polls, ids, random);
        C.keys().forEach(key -> ids.forEach(id -> act(polls, id, key, random)));
        promises.check(polls, when);
      }
      assertThat(polls.state.proposals().values())
          .as("seed %d", seed)
          .noneMatch(proposal -> proposal.status() == ProposalStatus.OPEN);
    }
    assertThat(approved).isBetween(STORIES / 4, STORIES - STORIES / 10);
    assertThat(withCompany).isGreaterThan(STORIES / 5);
  }

  /** Each of three members proposes once, for one of a few heights. */
  private static void propose(Polls polls, List<Hash> ids, Random random) {
    if (ids.size() < 3 && polls.height < 40 && random.nextInt(4) == 0) {
      TermsBuilder terms = TermsBuilder.from(Polls.CHAIN, C).activation(95 + random.nextInt(6));
      ProposalTerms wanted = random.nextBoolean() ? terms.readiness().build() : terms.build();
      PublicKey proposer = v(ids.size() + 1);
      if (polls.trySubmit(proposer, 0, wanted).equals(Polls.OK)) {
        ids.add(wanted.id(Polls.CHAIN, proposer, 0));
      }
    }
  }

  private static void act(Polls polls, Hash id, PublicKey key, Random random) {
    int what = random.nextInt(150);
    if (what < 6) {
      Ballot ballot = what < 4 ? Ballot.YES : what < 5 ? Ballot.NO : Ballot.ABSTAIN;
      polls.tryVote(key, id, ballot);
    } else if (what < 12) {
      polls.tryAttest(key, id);
    } else if (what == 12 && random.nextInt(8) == 0) {
      polls.tryWithdraw(key, id);
    }
  }
}

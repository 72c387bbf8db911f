package org.alphadelta.protocol.governance.governor;

import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Polls;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.junit.jupiter.api.Test;

class RatifierStateTest {
  private static final Committee C = committee(4, 1);
  private static final Hash CHAIN = Polls.CHAIN.genesis();

  private static Optional<Hash> blockAt(long height) {
    return Optional.of(hash("block " + height));
  }

  /**
   * Returns the states after heights 10 to 110 of a history with an approved, a lapsed and a
   * withdrawn proposal.
   */
  private static List<GovernanceState> story() {
    List<GovernanceState> states = new ArrayList<>();
    Polls polls = new Polls(C);
    ProposalTerms terms = Polls.terms().build();
    Hash id = polls.submit(v(1), 0, terms);
    Hash withdrawn = polls.submit(v(2), 0, terms);
    polls.submit(v(3), 0, terms);
    polls.yes(id, 1, 2, 3, 5);
    for (long height = 10; height <= 110; height++) {
      polls.at(height).close();
      if (height == 20) {
        polls.withdraw(v(2), withdrawn);
      }
      states.add(polls.state);
    }
    return states;
  }

  private static RatifierState replay(List<RatifierEvent> journal) {
    RatifierState ratifier = RatifierState.EMPTY;
    for (RatifierEvent event : journal) {
      ratifier = ratifier.withEvent(event);
    }
    return ratifier;
  }

  /** Returns the events that a node with this journal adds when it sees the state. */
  private static List<RatifierEvent> decide(List<RatifierEvent> journal, GovernanceState state) {
    return replay(journal)
        .newOutcomeEvents(
            CHAIN,
            state,
            GovernanceState.EMPTY,
            CommitteeHistory.of(C),
            RatifierStateTest::blockAt);
  }

  @Test
  void oneDecisionForEachProposalWhenFollowingBlockByBlock() {
    List<RatifierEvent> journal = new ArrayList<>();
    story().forEach(state -> journal.addAll(decide(journal, state)));
    RatifierState ratifier = replay(journal);
    assertThat(journal).hasSize(3);
    RatifierEvent.ProposalApproved approved = ratifier.findApproval(CHAIN).orElseThrow();
    assertThat(approved.height()).isEqualTo(100);
    assertThat(blockAt(100)).contains(approved.block());
    assertThat(approved.stayers()).isEqualTo(committee(List.of(4), List.of()));
    assertThat(approved.governors()).isEqualTo(new BallotCount(3, 0, 0));
    assertThat(ratifier.findApproval(blockAt(1).orElseThrow())).isEmpty();
  }

  @Test
  void aNodeThatSyncsPastTheHeightJournalsTheSameDecisions() {
    List<RatifierEvent> journal = new ArrayList<>();
    story().forEach(state -> journal.addAll(decide(journal, state)));
    assertThat(decide(List.of(), story().getLast()))
        .containsExactlyInAnyOrderElementsOf(replay(journal).decisions().values());
  }

  @Test
  void aNodeThatBeganWithASnapshotSaysNothingOfProposalsThatWereClosedBelowIt() {
    List<RatifierEvent> decided =
        RatifierState.EMPTY.newOutcomeEvents(
            CHAIN,
            story().getLast(),
            GovernanceState.EMPTY,
            CommitteeHistory.of(C),
            height -> height < 50 ? Optional.empty() : blockAt(height));
    assertThat(decided).extracting(RatifierEvent::height).containsExactly(100L, 100L);
  }

  @Test
  void anyScheduleOfCrashesLeavesOneDecisionForEachProposal() {
    List<GovernanceState> story = story();
    for (long seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<RatifierEvent> durable = new ArrayList<>();
      int at = 0;
      while (at < story.size()) {
        at = Math.max(0, at - random.nextInt(4));
        while (at < story.size() && random.nextInt(20) > 0) {
          for (RatifierEvent event : decide(durable, story.get(at))) {
            if (random.nextInt(3) > 0) {
              durable.add(event);
            }
          }
          at += 1 + random.nextInt(5);
        }
      }
      durable.addAll(decide(durable, story.getLast()));
      assertThat(durable.stream().map(RatifierEvent::proposal))
          .as("seed %d", seed)
          .doesNotHaveDuplicates()
          .hasSize(3);
    }
  }
}

package org.alphadelta.protocol.governance;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests consensus rule 29 on seeded random histories: every accepted proposal can be approved, and
 * every accepted proposal is eventually closed.
 */
class StoredProposalsTest {
  private static final Committee C = committee(4, 1);
  private static final int SEEDS = 400;
  private static final long LAST_HEIGHT = 140;

  @Test
  void rule29_anAcceptedProposalCanBeApproved() {
    int taken = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Polls polls = new Polls(C);
      ProposalTerms terms = terms(random);
      if (polls.trySubmit(v(1), 0, terms).equals(Polls.OK)) {
        taken++;
        Hash id = terms.id(Polls.CHAIN, v(1), 0);
        C.keys().forEach(key -> polls.vote(key, id, Ballot.YES).attest(key, id));
        Governance.Closed closed = polls.at(terms.activationHeight()).close();
        assertThat(closed.approved()).as("seed %d", seed).contains(id);
      }
    }
    assertThat(taken).isBetween(SEEDS / 10, SEEDS * 9 / 10);
  }

  @Test
  @Tag("slow")
  void rule29_anAcceptedProposalIsClosedByItsActivationHeight() {
    Set<ProposalStatus> seen = EnumSet.noneOf(ProposalStatus.class);
    int stored = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Polls polls = history(new Random(seed), seed);
      for (Proposal proposal : polls.state.proposals().values()) {
        seen.add(proposal.status());
        stored++;
      }
    }
    assertThat(seen)
        .containsExactlyInAnyOrder(
            ProposalStatus.APPROVED,
            ProposalStatus.REJECTED,
            ProposalStatus.LAPSED,
            ProposalStatus.WITHDRAWN);
    assertThat(stored).isGreaterThan(SEEDS);
  }

  /** Members send random transactions at every height, until no proposal can still be open. */
  private static Polls history(Random random, int seed) {
    Polls polls = new Polls(C);
    long sequence = 0;
    for (long height = 10; height <= LAST_HEIGHT; height++) {
      polls.at(height).close();
      GovernanceState begun = polls.state;
      for (Proposal proposal : begun.proposals().values()) {
        boolean open = proposal.status() == ProposalStatus.OPEN;
        assertThat(open && proposal.terms().activationHeight() <= height)
            .as("seed %d height %d: %s", seed, height, proposal)
            .isFalse();
        assertThat(open && begun.approvedProposal().isPresent()).as("seed %d", seed).isFalse();
        assertThat(begun.closure(proposal.id()).isEmpty()).as("seed %d", seed).isEqualTo(open);
      }
      if (height < LAST_HEIGHT - 70 && random.nextInt(4) == 0) {
        polls.trySubmit(anyone(random), sequence++, terms(random));
      }
      for (Hash id : new ArrayList<>(polls.state.proposals().keySet())) {
        actOn(id, polls, random);
      }
      assertFinalStaysFinal(begun, polls.state, seed);
    }
    assertThat(polls.state.proposals().values())
        .as("seed %d", seed)
        .noneMatch(p -> p.status() == ProposalStatus.OPEN);
    return polls;
  }

  private static void actOn(Hash id, Polls polls, Random random) {
    ProposalTerms terms = polls.proposal(id).terms();
    PublicKey sender = anyone(random);
    switch (random.nextInt(20)) {
      case 0 -> polls.tryWithdraw(sender, id);
      case 1 -> polls.tryAttest(sender, id);
      case 2 -> polls.tryAttest(sender, id, terms.deltaExpectedHash(), terms.alphaExpectedHash());
      case 3, 4 -> polls.tryVote(sender, id, Ballot.NO);
      default -> polls.tryVote(sender, id, Ballot.YES);
    }
  }

  private static void assertFinalStaysFinal(
      GovernanceState before, GovernanceState after, int seed) {
    before.proposals().values().stream()
        .filter(p -> p.status() != ProposalStatus.OPEN)
        .forEach(
            p -> assertThat(after.proposal(p.id())).as("seed %d", seed).isEqualTo(Optional.of(p)));
  }

  private static PublicKey anyone(Random random) {
    return v(1 + random.nextInt(6));
  }

  /** Generates terms, some valid and some that could never pass, activate or start a chain. */
  private static ProposalTerms terms(Random random) {
    List<Integer> governors = new ArrayList<>();
    List<Integer> publics = new ArrayList<>();
    for (int i = 1; i <= 7; i++) {
      if (random.nextInt(3) > 0) {
        (random.nextInt(4) > 0 == i <= 4 ? governors : publics).add(i);
      }
    }
    TermsBuilder terms =
        TermsBuilder.from(Polls.CHAIN, committee(governors, publics))
            .activation(random.nextInt(4) == 0 ? random.nextInt(60) : 51 + random.nextInt(80))
            .minimum(random.nextInt(3), random.nextInt(2));
    if (random.nextInt(3) == 0) {
      terms.readiness();
    }
    if (random.nextInt(20) == 0) {
      terms.alphaExpected = Optional.of(OTHER);
    }
    return terms.build();
  }
}

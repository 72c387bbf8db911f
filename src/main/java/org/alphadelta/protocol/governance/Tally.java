package org.alphadelta.protocol.governance;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.Role;

/**
 * The progress of an upgrade proposal at one height, for display. It is computed from chain state
 * and does not affect approval, which {@link Approval} decides.
 *
 * @param height the height of the latest executed block
 * @param needed the number of governors that must vote Yes to reach 67 %
 * @param missing how many of those votes are still missing
 * @param canStillPass whether future votes and attestations could still satisfy every rule
 * @param rules each approval rule, with the number needed and the number reached
 * @param committed the Yes voters that will run the new chains and, if required, have reported that
 *     they are ready
 * @param divergent the Yes voters that attested unexpected genesis hashes
 * @param remainingSeen the validators that have not voted Yes and recently sent this node a message
 */
public record Tally(
    Hash proposal,
    ProposalStatus status,
    long height,
    Electorate governors,
    Electorate publics,
    long needed,
    long missing,
    boolean canStillPass,
    List<Approval.Rule> rules,
    SortedSet<PublicKey> committed,
    SortedSet<PublicKey> divergent,
    Committee stayers,
    SortedSet<PublicKey> remainingSeen,
    Tolerance newChain,
    Tolerance oldChain) {
  public Tally {
    rules = List.copyOf(rules);
    committed = immutableCopy(committed);
    divergent = immutableCopy(divergent);
    remainingSeen = immutableCopy(remainingSeen);
  }

  /**
   * The size and the vote counts of one group of voters on an upgrade: the governors or the public
   * validators.
   */
  public record Electorate(int total, BallotCount votes) {
    public int countNotVoted() {
      return total - votes.total();
    }
  }

  /**
   * The size of a committee, how many of the members that will run it may fail, and its governors'
   * bound.
   */
  public record Tolerance(int members, int faults, GovernorBound governors) {
    static Tolerance of(Committee committee, int running) {
      return new Tolerance(
          committee.size(),
          Quorum.membersAboveQuorum(running, committee.size()),
          committee.governorBound());
    }
  }

  /**
   * Computes the progress of an upgrade proposal towards approval, as of block {@code height}.
   *
   * @param committee the committee that votes
   * @param freeze how many blocks before activation validators must have reported that they are
   *     ready
   */
  public static Tally of(
      Proposal proposal,
      GovernanceState state,
      Committee committee,
      long freeze,
      long height,
      SortedSet<PublicKey> seenLately) {
    Approval now = Approval.evaluate(proposal, state, committee);
    Approval.Rule first = now.rules().get(0);
    Committee stayers = Split.committeeWithoutYesVoters(committee, now.yes());
    SortedSet<PublicKey> seen = new TreeSet<>(stayers.keys());
    seen.retainAll(seenLately);
    return new Tally(
        proposal.id(),
        proposal.status(),
        height,
        new Electorate(committee.keys(Role.GOVERNOR).size(), proposal.governors()),
        new Electorate(committee.keys(Role.PUBLIC).size(), proposal.publics()),
        first.need(),
        Math.max(0, first.need() - first.have()),
        canStillPass(proposal, state, committee, freeze, height),
        now.rules(),
        now.committed(),
        Approval.votersReportingOtherGenesis(proposal, state),
        stayers,
        seen,
        Tolerance.of(proposal.terms().successor(), now.committed().size()),
        Tolerance.of(stayers, seen.size()));
  }

  /**
   * Returns whether an upgrade proposal can still be approved, assuming that all votes and
   * readiness reports after {@code height} are in its favor. The result is false if another
   * proposal is certain to be approved first. Once false, it stays false.
   */
  public static boolean canStillPass(
      Proposal proposal, GovernanceState state, Committee committee, long freeze, long height) {
    if (proposal.status() != ProposalStatus.OPEN) {
      return proposal.status() == ProposalStatus.APPROVED;
    }
    Optional<Proposal> certain =
        ScheduledActivation.findCertainProposal(state, committee, freeze, height);
    if (certain.isPresent()) {
      return certain.get().id().equals(proposal.id());
    }
    ProposalTerms terms = proposal.terms();
    boolean voting = height < proposal.votingEndsHeight();
    SortedSet<PublicKey> yes =
        voting
            ? new TreeSet<>(committee.keys())
            : Approval.evaluate(proposal, state, committee).yes();
    SortedSet<PublicKey> committed = new TreeSet<>(yes);
    committed.retainAll(terms.successor().keys());
    if (terms.readinessRequired()) {
      boolean attesting = height < terms.activationHeight() - freeze;
      committed.removeIf(
          key ->
              state
                  .readiness(proposal.id(), key)
                  .map(attested -> !Approval.reportsExpectedGenesis(terms, attested))
                  .orElse(!attesting));
    }
    return Approval.of(terms, committee, yes, committed).approved();
  }

  private static SortedSet<PublicKey> immutableCopy(SortedSet<PublicKey> keys) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(keys));
  }
}

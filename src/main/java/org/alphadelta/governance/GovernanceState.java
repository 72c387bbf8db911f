package org.alphadelta.governance;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.pcollections.TreePMap;

/**
 * The immutable governance state of a chain: upgrade proposals, votes, readiness attestations and
 * the heights at which proposals were closed. {@link Governance} decides which changes are allowed.
 * An update takes logarithmic time, because the maps share structure.
 */
public final class GovernanceState {
  public static final GovernanceState EMPTY =
      new GovernanceState(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  private final TreePMap<Hash, Proposal> proposals;
  private final TreePMap<VoteKey, CastBallot> votes;
  private final TreePMap<VoteKey, Readiness> readiness;
  private final TreePMap<Hash, Closure> closures;

  private GovernanceState(
      TreePMap<Hash, Proposal> proposals,
      TreePMap<VoteKey, CastBallot> votes,
      TreePMap<VoteKey, Readiness> readiness,
      TreePMap<Hash, Closure> closures) {
    this.proposals = proposals;
    this.votes = votes;
    this.readiness = readiness;
    this.closures = closures;
  }

  /** Creates a state from copies of the given maps. */
  public static GovernanceState of(
      SortedMap<Hash, Proposal> proposals,
      SortedMap<VoteKey, CastBallot> votes,
      SortedMap<VoteKey, Readiness> readiness,
      SortedMap<Hash, Closure> closures) {
    return new GovernanceState(
        TreePMap.from(proposals),
        TreePMap.from(votes),
        TreePMap.from(readiness),
        TreePMap.from(closures));
  }

  public SortedMap<Hash, Proposal> proposals() {
    return proposals;
  }

  public SortedMap<VoteKey, CastBallot> votes() {
    return votes;
  }

  public SortedMap<VoteKey, Readiness> readiness() {
    return readiness;
  }

  public SortedMap<Hash, Closure> closures() {
    return closures;
  }

  public Optional<Proposal> proposal(Hash id) {
    return Optional.ofNullable(proposals.get(id));
  }

  public Optional<CastBallot> vote(Hash proposal, PublicKey voter) {
    return Optional.ofNullable(votes.get(new VoteKey(proposal, voter)));
  }

  public Optional<Readiness> readiness(Hash proposal, PublicKey voter) {
    return Optional.ofNullable(readiness.get(new VoteKey(proposal, voter)));
  }

  public Optional<Closure> closure(Hash proposal) {
    return Optional.ofNullable(closures.get(proposal));
  }

  /** Returns the approved proposal, if any. A chain approves at most one. */
  public Optional<Proposal> approved() {
    return proposals.values().stream()
        .filter(p -> p.status() == ProposalStatus.APPROVED)
        .findFirst();
  }

  /** Returns the proposer's open proposal, if any. */
  public Optional<Proposal> openOf(PublicKey proposer) {
    return proposals.values().stream()
        .filter(p -> p.status() == ProposalStatus.OPEN && p.proposer().equals(proposer))
        .findFirst();
  }

  /** Returns the height at which the proposer's most recent proposal was closed. */
  public Optional<Long> lastClosedOf(PublicKey proposer) {
    return proposals.values().stream()
        .filter(p -> p.proposer().equals(proposer))
        .flatMap(p -> closure(p.id()).stream())
        .map(Closure::height)
        .max(Long::compare);
  }

  /** Returns the validators that voted Yes on a proposal. */
  public SortedSet<PublicKey> yesVoters(Hash proposal) {
    SortedSet<PublicKey> voters = new TreeSet<>();
    votesOn(proposal)
        .forEach(
            (key, cast) -> {
              if (cast.ballot() == Ballot.YES) {
                voters.add(key.voter());
              }
            });
    return voters;
  }

  /** Returns all votes on a proposal, sorted by voter. The cost is linear in their number. */
  public SortedMap<VoteKey, CastBallot> votesOn(Hash proposal) {
    return of(votes, proposal);
  }

  private static <V> SortedMap<VoteKey, V> of(SortedMap<VoteKey, V> all, Hash proposal) {
    SortedMap<VoteKey, V> found = new TreeMap<>();
    for (var entry : all.tailMap(VoteKey.first(proposal)).entrySet()) {
      if (!entry.getKey().proposal().equals(proposal)) {
        break;
      }
      found.put(entry.getKey(), entry.getValue());
    }
    return found;
  }

  public GovernanceState with(Proposal proposal) {
    return new GovernanceState(proposals.plus(proposal.id(), proposal), votes, readiness, closures);
  }

  public GovernanceState with(VoteKey key, CastBallot cast) {
    return new GovernanceState(proposals, votes.plus(key, cast), readiness, closures);
  }

  public GovernanceState with(VoteKey key, Readiness attested) {
    return new GovernanceState(proposals, votes, readiness.plus(key, attested), closures);
  }

  /** Returns this state without the votes and readiness reports of an upgrade proposal. */
  GovernanceState withoutVotes(Hash proposal) {
    return new GovernanceState(
        proposals,
        votes.minusAll(votesOn(proposal).keySet()),
        readiness.minusAll(of(readiness, proposal).keySet()),
        closures);
  }

  /** Returns this state with the proposal closed at {@code height} in the given status. */
  public GovernanceState closed(Proposal proposal, ProposalStatus status, long height) {
    return new GovernanceState(
        proposals.plus(proposal.id(), proposal.withStatus(status)),
        votes,
        readiness,
        closures.plus(proposal.id(), new Closure(height)));
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof GovernanceState state
            && proposals.equals(state.proposals)
            && votes.equals(state.votes)
            && readiness.equals(state.readiness)
            && closures.equals(state.closures));
  }

  @Override
  public int hashCode() {
    return Objects.hash(proposals, votes, readiness, closures);
  }

  @Override
  public String toString() {
    return lenientFormat(
        "governance: %s proposals, %s votes, %s readiness",
        proposals.size(), votes.size(), readiness.size());
  }
}

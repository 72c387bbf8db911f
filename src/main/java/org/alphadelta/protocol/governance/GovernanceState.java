package org.alphadelta.protocol.governance;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Streams;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.pcollections.TreePMap;

/**
 * The immutable governance state of a chain: upgrade proposals, votes, readiness attestations, the
 * heights at which proposals were closed, and the validator changes. {@link Governance} decides
 * which changes are allowed. An update takes logarithmic time, because the maps share structure.
 *
 * <p>A closed proposal and its votes never change again, and their number has no limit. Code that
 * runs for each block must therefore use {@link #openProposals}, {@link #closedSince} and {@link
 * #changedSince}, whose cost does not grow with that number.
 */
public final class GovernanceState {
  public static final GovernanceState EMPTY =
      new GovernanceState(Upgrades.EMPTY, ValidatorChanges.EMPTY);

  /** The state of the upgrade proposals. */
  private record Upgrades(
      TreePMap<Hash, Proposal> proposals,
      TreePMap<VoteKey, CastBallot> votes,
      TreePMap<VoteKey, Readiness> readiness,
      TreePMap<Hash, ClosedAt> closures,
      ProposalIndex index) {
    static final Upgrades EMPTY =
        new Upgrades(
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            ProposalIndex.EMPTY);
  }

  private final TreePMap<Hash, Proposal> proposals;
  private final TreePMap<VoteKey, CastBallot> votes;
  private final TreePMap<VoteKey, Readiness> readiness;
  private final TreePMap<Hash, ClosedAt> closures;
  private final ProposalIndex index;
  private final ValidatorChanges changes;

  private GovernanceState(Upgrades upgrades, ValidatorChanges changes) {
    this.proposals = upgrades.proposals();
    this.votes = upgrades.votes();
    this.readiness = upgrades.readiness();
    this.closures = upgrades.closures();
    this.index = upgrades.index();
    this.changes = changes;
  }

  /** Creates a state from copies of the given maps, with no validator changes. */
  public static GovernanceState of(
      SortedMap<Hash, Proposal> proposals,
      SortedMap<VoteKey, CastBallot> votes,
      SortedMap<VoteKey, Readiness> readiness,
      SortedMap<Hash, ClosedAt> closures) {
    ProposalIndex index = ProposalIndex.EMPTY;
    for (Proposal proposal : proposals.values()) {
      ClosedAt closure = closures.get(proposal.id());
      index =
          closure == null ? index.with(proposal) : index.withClosure(proposal, closure.height());
    }
    return new GovernanceState(
        new Upgrades(
            TreePMap.from(proposals),
            TreePMap.from(votes),
            TreePMap.from(readiness),
            TreePMap.from(closures),
            index),
        ValidatorChanges.EMPTY);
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

  public SortedMap<Hash, ClosedAt> closures() {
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

  public Optional<ClosedAt> closure(Hash proposal) {
    return Optional.ofNullable(closures.get(proposal));
  }

  /** Returns the open proposals, sorted by id. There is at most one for each committee member. */
  public Collection<Proposal> openProposals() {
    return index.open().values();
  }

  /** Returns the approved proposal, if any. A chain approves at most one. */
  public Optional<Proposal> approvedProposal() {
    return index.approved();
  }

  public Optional<Proposal> openProposalOf(PublicKey proposer) {
    return openProposals().stream().filter(p -> p.proposer().equals(proposer)).findFirst();
  }

  /**
   * Returns the height at which the proposer's most recent proposal, with any of its keys, was
   * closed.
   */
  public Optional<Long> lastClosingHeightOf(PublicKey proposer) {
    return changes
        .keyAndItsPredecessors(proposer)
        .flatMap(key -> Stream.ofNullable(index.lastClosed().get(key)))
        .findFirst();
  }

  /**
   * Returns the closed proposals by descending closing height, and then by descending id. The
   * stream is lazy, so a caller pays only for the elements that it takes.
   */
  public Stream<ClosedProposal> newestClosed() {
    return Streams.stream(index.closings().descendingIterator());
  }

  /**
   * Returns the proposals that are closed in this state but not in {@code earlier}, a state of the
   * same chain, in the order of their closing. Returns none if {@code earlier} is in fact later.
   */
  public List<ClosedProposal> closedSince(GovernanceState earlier) {
    return newestClosed()
        .filter(closing -> earlier.closure(closing.proposal()).isEmpty())
        .limit(Math.max(0, closures.size() - earlier.closures.size()))
        .toList()
        .reversed();
  }

  /**
   * Returns the proposals whose entries may differ from those in {@code earlier}, sorted by id: the
   * open proposals and those that have been closed since.
   */
  @SuppressWarnings("ReferenceEquality") // equals would read every closed proposal
  public Collection<Proposal> changedSince(GovernanceState earlier) {
    if (earlier == this) {
      return List.of();
    }
    SortedMap<Hash, Proposal> changed = new TreeMap<>(index.open());
    for (ClosedProposal closing : closedSince(earlier)) {
      changed.put(closing.proposal(), proposal(closing.proposal()).orElseThrow());
    }
    return changed.values();
  }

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
    return entriesOf(votes, proposal);
  }

  /** Returns all readiness reports on a proposal, sorted by voter. */
  public SortedMap<VoteKey, Readiness> readinessOn(Hash proposal) {
    return entriesOf(readiness, proposal);
  }

  private static <V> SortedMap<VoteKey, V> entriesOf(SortedMap<VoteKey, V> all, Hash proposal) {
    SortedMap<VoteKey, V> found = new TreeMap<>();
    for (var entry : all.tailMap(VoteKey.first(proposal)).entrySet()) {
      if (!entry.getKey().proposal().equals(proposal)) {
        break;
      }
      found.put(entry.getKey(), entry.getValue());
    }
    return found;
  }

  public ValidatorChanges changes() {
    return changes;
  }

  public GovernanceState with(ValidatorChanges next) {
    return new GovernanceState(new Upgrades(proposals, votes, readiness, closures, index), next);
  }

  public GovernanceState with(ChangeProposal change) {
    return with(changes.with(change));
  }

  public GovernanceState with(Proposal proposal) {
    return new GovernanceState(
        new Upgrades(
            proposals.plus(proposal.id(), proposal),
            votes,
            readiness,
            closures,
            index.with(proposal)),
        changes);
  }

  public GovernanceState with(VoteKey key, CastBallot cast) {
    return new GovernanceState(
        new Upgrades(proposals, votes.plus(key, cast), readiness, closures, index), changes);
  }

  public GovernanceState with(VoteKey key, Readiness attested) {
    return new GovernanceState(
        new Upgrades(proposals, votes, readiness.plus(key, attested), closures, index), changes);
  }

  /**
   * Returns this state with nothing left of a proposal but its closing height. Only a node's own
   * record of the chain ({@code GovernorState}) forgets proposals.
   */
  public GovernanceState withProposalPruned(Hash proposal, long height) {
    return new GovernanceState(
        new Upgrades(
            proposals.minus(proposal),
            votes.minusAll(votesOn(proposal).keySet()),
            readiness.minusAll(readinessOn(proposal).keySet()),
            closures.plus(proposal, new ClosedAt(height)),
            index.without(proposal)),
        changes);
  }

  public GovernanceState withClosure(Proposal proposal, ProposalStatus status, long height) {
    Proposal closed = proposal.withStatus(status);
    return new GovernanceState(
        new Upgrades(
            proposals.plus(proposal.id(), closed),
            votes,
            readiness,
            closures.plus(proposal.id(), new ClosedAt(height)),
            index.withClosure(closed, height)),
        changes);
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof GovernanceState state
            && proposals.equals(state.proposals)
            && votes.equals(state.votes)
            && readiness.equals(state.readiness)
            && closures.equals(state.closures)
            && changes.equals(state.changes));
  }

  @Override
  public int hashCode() {
    return Objects.hash(proposals, votes, readiness, closures, changes);
  }

  @Override
  public String toString() {
    return lenientFormat(
        "governance: %s proposals, %s votes, %s readiness",
        proposals.size(), votes.size(), readiness.size());
  }
}

package org.alphadelta.protocol.governance;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;

/**
 * What a validator change would do to the chain, as one node sees it. The chain's rules cannot know
 * which validators are running, so each node checks that before it supports a change.
 *
 * @param next the committee after the change
 * @param unseen the members of {@code next} that the node has not seen lately
 * @param lapsingChanges the open changes that would lapse
 * @param lapsingUpgrades the open upgrade proposals that would lapse
 */
public record ChangeOutlook(
    Committee next, List<PublicKey> unseen, List<Hash> lapsingChanges, List<Hash> lapsingUpgrades) {
  public static final String NO_QUORUM = "no-quorum-seen";

  /** For how many Alpha blocks a newcomer's confirmation shows that its node is running. */
  public static final long FRESH_BLOCKS = 32;

  /**
   * Returns the outlook of an open or scheduled change.
   *
   * @param committee the committee of the height after {@code height}
   * @param seen the keys that the node has seen lately, whether or not they are members
   */
  public static ChangeOutlook of(
      ChangeProposal proposal,
      GovernanceState state,
      Committee committee,
      long height,
      Set<PublicKey> seen) {
    SortedSet<PublicKey> running = new TreeSet<>(seen);
    if (proposal.confirmedAtHeight() > 0 && height - proposal.confirmedAtHeight() <= FRESH_BLOCKS) {
      proposal.change().incomingApplication().ifPresent(newcomer -> running.add(newcomer.key()));
    }
    return of(proposal.change(), Optional.of(proposal.id()), state, committee, running);
  }

  /**
   * Returns the outlook of a change that is not on chain yet, and that {@link
   * ChangeRules#checkApplicable} accepts.
   */
  public static ChangeOutlook of(
      ValidatorChange change, GovernanceState state, Committee committee, Set<PublicKey> seen) {
    return of(change, Optional.empty(), state, committee, seen);
  }

  private static ChangeOutlook of(
      ValidatorChange change,
      Optional<Hash> id,
      GovernanceState state,
      Committee committee,
      Set<PublicKey> seen) {
    SortedSet<PublicKey> running = new TreeSet<>(seen);
    if (change instanceof ValidatorChange.Rotate rotate && seen.contains(rotate.validator())) {
      running.add(rotate.application().key()); // the same node holds both keys
    }
    Committee next = change.applyTo(committee);
    return new ChangeOutlook(
        next,
        next.keys().stream().filter(key -> !running.contains(key)).toList(),
        state.changes().openChanges().stream()
            .filter(other -> !other.change().needsNoVotes() && !id.equals(Optional.of(other.id())))
            .map(ChangeProposal::id)
            .toList(),
        state.openProposals().stream().map(Proposal::id).toList());
  }

  /** Returns how many members of the new committee the node has seen lately. */
  public int countRecentlySeenMembers() {
    return next.size() - unseen.size();
  }

  /** Returns how many members the new committee needs for a block. */
  public long quorumSize() {
    return Quorum.agreementNeeded(next.size());
  }

  public boolean hasRecentlySeenQuorum() {
    return countRecentlySeenMembers() >= quorumSize();
  }

  /** Returns why the node should not support the change, or empty if it may. */
  public Optional<Rejection> checkQuorumSeen(NetworkId network) {
    if (hasRecentlySeenQuorum()) {
      return Optional.empty();
    }
    return Optional.of(
        Rejection.of(
            NO_QUORUM,
            "The new committee would need "
                + quorumSize()
                + " of its "
                + next.size()
                + " validators for a block, but this node has seen only "
                + countRecentlySeenMembers()
                + " lately, so both chains could stop. Start or connect "
                + unseen.stream()
                    .map(key -> new Address(network, key).toString())
                    .collect(Collectors.joining(", "))
                + " first, or use --force."));
  }
}

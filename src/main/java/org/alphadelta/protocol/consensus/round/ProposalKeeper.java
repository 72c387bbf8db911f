package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedProposal;

/**
 * Stores the proposals of one height by round, in order of arrival. Block bodies are stored
 * elsewhere, because a proposal can arrive without its body (consensus rule 15).
 *
 * <p>Memory is bounded. A round keeps two proposals, plus any that a quorum voted for. If one
 * proposer sends proposals for many future rounds, only those of the highest few rounds are kept.
 */
public record ProposalKeeper(SortedMap<Integer, List<SignedProposal>> rounds) {
  public static final int MAX_PER_ROUND = 2;
  static final ProposalKeeper EMPTY = new ProposalKeeper(Collections.emptySortedMap());

  public List<SignedProposal> inRound(int round) {
    return rounds.getOrDefault(round, List.of());
  }

  /** Returns all proposals, ordered by round. */
  Stream<SignedProposal> all() {
    return rounds.values().stream().flatMap(List::stream);
  }

  /** Returns the round and block of the polka on which a re-proposal relies. */
  static Optional<RoundValue> claimedPolka(SignedProposal signed) {
    return signed
        .proposal()
        .validRound()
        .map(round -> new RoundValue(round, signed.proposal().value()));
  }

  public boolean hasProposalFor(int round, Hash value) {
    return inRound(round).stream().anyMatch(p -> p.proposal().value().equals(value));
  }

  boolean contains(BlockProposal proposal) {
    return inRound(proposal.round()).stream().anyMatch(p -> p.proposal().equals(proposal));
  }

  /**
   * Returns whether to store a proposal. It is not stored if its round already has a proposal for
   * the same block. It is also not stored if its round has the maximum number of proposals, unless
   * a quorum voted for its block ({@code quorumBehind}).
   */
  boolean wouldKeep(BlockProposal proposal, boolean quorumBehind) {
    return !hasProposalFor(proposal.round(), proposal.value())
        && (inRound(proposal.round()).size() < MAX_PER_ROUND || quorumBehind);
  }

  ProposalKeeper with(SignedProposal proposal, Optional<Integer> currentRound) {
    SortedMap<Integer, List<SignedProposal>> more = new TreeMap<>(rounds);
    int round = proposal.proposal().round();
    List<SignedProposal> here = new ArrayList<>(inRound(round));
    here.add(proposal);
    more.put(round, List.copyOf(here));
    if (currentRound.filter(r -> round <= r).isEmpty()) {
      dropExcessFutureRound(more, proposal.proposal().proposer(), currentRound);
    }
    return new ProposalKeeper(more);
  }

  /** Returns evidence of equivocation if this is the second, conflicting proposal of its round. */
  Optional<Evidence.DoubleProposal> findEquivocation(SignedProposal proposal) {
    List<SignedProposal> here = inRound(proposal.proposal().round());
    return here.size() == 1
            && !here.getFirst().proposal().value().equals(proposal.proposal().value())
        ? Optional.of(new Evidence.DoubleProposal(here.getFirst(), proposal))
        : Optional.empty();
  }

  private static void dropExcessFutureRound(
      SortedMap<Integer, List<SignedProposal>> rounds,
      PublicKey proposer,
      Optional<Integer> currentRound) {
    List<Integer> future = new ArrayList<>();
    rounds
        .tailMap(currentRound.map(r -> r + 1).orElse(0))
        .forEach(
            (round, here) -> {
              if (here.getFirst().proposal().proposer().equals(proposer)) {
                future.add(round);
              }
            });
    if (future.size() > VoteKeeper.MAX_FUTURE_ROUNDS) {
      rounds.remove(future.getFirst());
    }
  }
}

package org.alphadelta.protocol.governance.governor;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Decision;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.Split;
import org.pcollections.TreePMap;

/**
 * The final outcome of each upgrade proposal, as rebuilt from the {@code ratifier} stream of the
 * journal. Each outcome carries the height of the block that closed the proposal, even if this node
 * processed that block much later.
 */
public final class RatifierState {
  public static final RatifierState EMPTY = new RatifierState(TreePMap.empty(), TreePMap.empty());

  private final TreePMap<Hash, RatifierEvent> decisions;

  /** The approved upgrades, by the Alpha genesis hash of their source chain. */
  private final TreePMap<Hash, RatifierEvent.ProposalApproved> approvals;

  private RatifierState(
      TreePMap<Hash, RatifierEvent> decisions,
      TreePMap<Hash, RatifierEvent.ProposalApproved> approvals) {
    this.approvals = approvals;
    this.decisions = decisions;
  }

  public SortedMap<Hash, RatifierEvent> decisions() {
    return decisions;
  }

  /** Returns the approved upgrade of the chain with this Alpha genesis hash, if any. */
  public Optional<RatifierEvent.ProposalApproved> findApproval(Hash chain) {
    return Optional.ofNullable(approvals.get(chain));
  }

  /**
   * Returns an event for each closed upgrade proposal whose outcome is not in the journal yet,
   * ordered by height. If this node started from a state snapshot, proposals that closed before the
   * snapshot are skipped.
   *
   * @param chain Alpha's genesis hash
   * @param handled a state whose closed proposals need not be examined again, because this method's
   *     events for it are in the journal; the empty state after a start
   * @param committees the chain's committees; a proposal is judged by the one that voted on it
   * @param blockAt returns the hash of the block at a height, if this node has it; called only for
   *     heights up to that of {@code state}
   */
  public List<RatifierEvent> newOutcomeEvents(
      Hash chain,
      GovernanceState state,
      GovernanceState handled,
      CommitteeHistory committees,
      LongFunction<Optional<Hash>> blockAt) {
    return state.closedSince(handled).stream()
        .filter(closing -> !decisions.containsKey(closing.proposal()))
        .flatMap(
            c ->
                blockAt.apply(c.height()).stream()
                    .map(
                        block ->
                            outcomeEvent(
                                chain, state, committees, c.proposal(), c.height(), block)))
        .toList();
  }

  public RatifierState withEvent(RatifierEvent event) {
    if (decisions.containsKey(event.proposal())) {
      return this;
    }
    return new RatifierState(
        decisions.plus(event.proposal(), event),
        event instanceof RatifierEvent.ProposalApproved approval
            ? approvals.plus(approval.chain(), approval)
            : approvals);
  }

  private static RatifierEvent outcomeEvent(
      Hash chain,
      GovernanceState state,
      CommitteeHistory committees,
      Hash id,
      long height,
      Hash block) {
    Proposal proposal =
        state
            .proposal(id)
            .orElseThrow(
                () ->
                    new UnsafeState(
                        "governance state has a closing height for unknown proposal " + id));
    Committee committee = committees.at(proposal.createdAtHeight());
    Optional<Decision> decided =
        Optional.of(Decision.of(Approval.evaluate(proposal, state, committee), committee));
    BallotCount governors = proposal.governors();
    BallotCount publics = proposal.publics();
    return switch (proposal.status()) {
      case APPROVED ->
          new RatifierEvent.ProposalApproved(
              chain,
              id,
              height,
              block,
              governors,
              publics,
              Split.committeeWithoutYesVoters(committee, state.yesVoters(id)),
              decided);
      case WITHDRAWN, REJECTED, LAPSED ->
          new RatifierEvent.ProposalClosed(
              chain, id, height, block, governors, publics, proposal.status(), decided);
      case OPEN ->
          throw new UnsafeState("governance state has a closing height for open proposal " + id);
    };
  }
}

package org.alphadelta.governance;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.pcollections.TreePMap;

/**
 * State of the stream {@code ratifier}: one decision per proposal, ever. The chain decided in the
 * block that closed the proposal; the event carries that block's height, however late it is read.
 */
public final class RatifierState {
  public static final RatifierState EMPTY = new RatifierState(TreePMap.empty());

  private final TreePMap<Hash, RatifierEvent> decisions;

  private RatifierState(TreePMap<Hash, RatifierEvent> decisions) {
    this.decisions = decisions;
  }

  public SortedMap<Hash, RatifierEvent> decisions() {
    return decisions;
  }

  /** The approved upgrade of a chain, by Alpha's genesis hash. */
  public Optional<RatifierEvent.ProposalApproved> approved(Hash chain) {
    return decisions.values().stream()
        .filter(d -> d.chain().equals(chain))
        .filter(RatifierEvent.ProposalApproved.class::isInstance)
        .map(RatifierEvent.ProposalApproved.class::cast)
        .findFirst();
  }

  /**
   * The decisions in a chain's state that are not journaled yet, by height. Nothing is said of
   * proposals that were closed below the snapshot with which the chain began here.
   *
   * @param chain Alpha's genesis hash
   * @param committee C, the committee before the split
   * @param blockAt hash of the executed block at a height, if it is here; called only for heights
   *     at or below the state's
   */
  public List<RatifierEvent> decide(
      Hash chain,
      GovernanceState state,
      Committee committee,
      LongFunction<Optional<Hash>> blockAt) {
    return state.closures().entrySet().stream()
        .filter(e -> !decisions.containsKey(e.getKey()))
        .sorted(
            Comparator.comparingLong((Map.Entry<Hash, Closure> e) -> e.getValue().height())
                .thenComparing(Map.Entry::getKey))
        .flatMap(
            e -> {
              long height = e.getValue().height();
              return blockAt.apply(height).stream()
                  .map(block -> decision(chain, state, committee, e.getKey(), height, block));
            })
        .toList();
  }

  public RatifierState after(RatifierEvent event) {
    return decisions.containsKey(event.proposal())
        ? this
        : new RatifierState(decisions.plus(event.proposal(), event));
  }

  private static RatifierEvent decision(
      Hash chain, GovernanceState state, Committee committee, Hash id, long height, Hash block) {
    Proposal proposal =
        state
            .proposal(id)
            .orElseThrow(() -> new IllegalStateException("a closure without its proposal: " + id));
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
              Split.stayers(committee, state.yesVoters(id)),
              decided);
      case WITHDRAWN, REJECTED, LAPSED ->
          new RatifierEvent.ProposalClosed(
              chain, id, height, block, governors, publics, proposal.status(), decided);
      case OPEN -> throw new IllegalStateException("a closed proposal that is open: " + id);
    };
  }
}

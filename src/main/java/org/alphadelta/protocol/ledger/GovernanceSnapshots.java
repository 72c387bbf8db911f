package org.alphadelta.protocol.ledger;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.ClosedProposal;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.pcollections.TreePMap;

/**
 * Creates the {@link GovernanceSnapshot}s of one Alpha chain. It remembers the blocks that closed
 * proposals, so that each is read from the store once. Not thread-safe.
 */
public final class GovernanceSnapshots {
  private final GenesisPairId pair;
  private GovernanceState last = GovernanceState.EMPTY;
  private TreePMap<Long, Hash> closing = TreePMap.empty();

  public GovernanceSnapshots(GenesisPairId pair) {
    this.pair = pair;
  }

  /**
   * Returns the chain's governance data as of the block at {@code head}. The {@code store} must
   * hold the blocks up to that one.
   */
  public GovernanceSnapshot at(ChainHead head, BlockStore store) {
    GovernanceState state = head.state().governance();
    for (ClosedProposal closed : state.closedSince(last)) {
      long height = closed.height();
      if (!closing.containsKey(height)) {
        store.hash(height).ifPresent(hash -> closing = closing.plus(height, hash));
      }
    }
    last = state;
    return new GovernanceSnapshot(
        pair,
        head.height(),
        head.parameters(),
        head.origin().genesis().deltaMinAlphaBlocks(),
        head.committees(),
        state,
        closing);
  }
}

package org.alphadelta.ledger;

import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.governance.GovernanceSnapshot;

/** Creates the {@link GovernanceSnapshot} of an Alpha chain. */
public final class GovernanceSnapshots {
  private GovernanceSnapshots() {}

  /**
   * Returns an Alpha chain's governance data as of the block at {@code head}. The {@code store}
   * must hold the blocks up to that one.
   */
  public static GovernanceSnapshot of(GenesisPairId pair, ChainHead head, BlockStore store) {
    SortedMap<Long, Hash> closing = new TreeMap<>();
    head.state()
        .governance()
        .closures()
        .values()
        .forEach(
            closure ->
                store
                    .header(closure.height())
                    .ifPresent(header -> closing.put(closure.height(), header.hash())));
    return new GovernanceSnapshot(
        pair,
        head.height(),
        head.parameters(),
        head.origin().genesis().deltaMinAlphaBlocks(),
        head.origin().founders(),
        head.committee(),
        head.state().governance(),
        closing);
  }
}

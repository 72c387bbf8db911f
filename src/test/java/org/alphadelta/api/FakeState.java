package org.alphadelta.api;

import java.util.TreeMap;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.ledger.ChainState;

/** The states of the two chains of a {@link SmallWorld}. */
final class FakeState {
  private FakeState() {}

  static ChainState alpha(SmallWorld world) {
    return ChainState.empty(SmallWorld.NETWORK, ChainKind.ALPHA)
        .with(world.accounts, world.governance);
  }

  static ChainState delta(SmallWorld world) {
    return ChainState.empty(SmallWorld.NETWORK, ChainKind.DELTA)
        .with(new TreeMap<>(world.accounts), GovernanceState.EMPTY);
  }
}

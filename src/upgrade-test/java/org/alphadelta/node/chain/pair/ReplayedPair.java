package org.alphadelta.node.chain.pair;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Connects {@link PairLifecycle} and {@link PairState} as {@link ChainPair} does, without actors.
 */
public final class ReplayedPair {
  private PairState state = PairState.opened(Optional.empty());
  private final ValidatorKeys keys;
  private final Function<ChainKind, ChainHead> heads;

  public ReplayedPair(ValidatorKeys keys, Function<ChainKind, ChainHead> heads) {
    this.keys = keys;
    this.heads = heads;
  }

  public void leaveAlpha(long height) {
    state = state.withLastAlphaHeight(height);
  }

  public void closedElsewhere() {
    state = state.withClosedElsewhere();
  }

  public void marked(ChainKind kind) {
    state = state.withLastSignableHeightWritten(kind);
  }

  public boolean isClosed() {
    state =
        state.closedIfBothChainsEnded(
            lifecycle().hasLeftBothChains() ? Set.of(PairState.Fact.BOTH_DEPARTED) : Set.of());
    return state.hasLeft();
  }

  /** Returns whether consensus is told to start the chain's next height. */
  public boolean startsNextHeight(ChainKind kind) {
    return lifecycle()
        .nextConsensusCommand(kind)
        .filter(Consensus.Start.class::isInstance)
        .isPresent();
  }

  /** Returns the heights after which consensus is told to stop. */
  public List<Long> limits(ChainKind kind) {
    Optional<Consensus.StopAfter> early =
        kind == ChainKind.ALPHA
            ? state.alphaLastSignableHeight()
            : state.deltaLastSignableHeightIfClosedElsewhere(heads.apply(kind));
    return Stream.concat(lifecycle().nextConsensusCommand(kind).stream(), early.stream())
        .filter(Consensus.StopAfter.class::isInstance)
        .map(stop -> ((Consensus.StopAfter) stop).height())
        .toList();
  }

  private PairLifecycle lifecycle() {
    return new PairLifecycle(
        Optional.of(keys),
        Optional.of(heads.apply(ChainKind.ALPHA)),
        Optional.of(heads.apply(ChainKind.DELTA)),
        state.hasLeft(),
        state.alphaLastSignableHeight().isPresent());
  }
}

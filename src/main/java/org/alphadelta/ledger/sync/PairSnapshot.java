package org.alphadelta.ledger.sync;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.tree.StateTree;

/**
 * State snapshots of the Alpha and Delta chains of one network, from which a new node can start.
 * Every Delta block refers to an Alpha block. The Delta snapshot's block refers to one at or above
 * the Alpha snapshot's height, so the node never needs an Alpha block from before its snapshot.
 */
public record PairSnapshot(StateSnapshot alpha, StateSnapshot delta) implements Canonical {
  public static final int MAX_BYTES = 2 * StateSnapshot.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<PairSnapshot> CODEC =
      Codec.of(
          "pair snapshot",
          MAX_BYTES,
          Field.of(1, "alpha", StateSnapshot.CODEC, PairSnapshot::alpha),
          Field.of(2, "delta", StateSnapshot.CODEC, PairSnapshot::delta),
          PairSnapshot::new);

  public StateSnapshot of(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }

  /** Returns the distinct roots of the non-empty state trees of both chains. */
  public Stream<Hash> trees() {
    return Stream.of(alpha, delta)
        .flatMap(snapshot -> snapshot.trees().stream())
        .filter(tree -> !tree.equals(StateTree.EMPTY.root().hash()))
        .distinct();
  }

  /**
   * Verifies the Alpha and Delta snapshots. Also checks that the Delta snapshot's block refers to
   * an Alpha block at or above the Alpha snapshot's height. Returns empty if a node may start from
   * these snapshots.
   */
  public Optional<Rejection> check(ChainTrust ofAlpha, ChainTrust ofDelta) {
    long anchor = delta.header().anchor().map(Anchor::height).orElse(0L);
    return alpha
        .check(ofAlpha)
        .or(() -> delta.check(ofDelta))
        .or(
            () ->
                anchor >= alpha.header().height()
                    ? Optional.empty()
                    : Optional.of(
                        Rejection.of(
                            "snapshot-wrong",
                            "a Delta snapshot anchored at Alpha height " + anchor,
                            "an anchor at " + alpha.header().height() + " or later")));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

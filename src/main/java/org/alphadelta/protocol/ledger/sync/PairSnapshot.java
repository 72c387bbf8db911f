package org.alphadelta.protocol.ledger.sync;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.math.LongMath;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * State snapshots of the Alpha and Delta chains of one network, from which a new node can start.
 * Every Delta block refers to an Alpha block. The Delta snapshot's block refers to one at or above
 * the Alpha snapshot's height, so the node never needs an Alpha block from before its snapshot.
 */
@Encoded(maxBytes = PairSnapshot.MAX_BYTES)
public record PairSnapshot(@Field(1) StateSnapshot alpha, @Field(2) StateSnapshot delta)
    implements Canonical {
  public static final int MAX_BYTES = 2 * StateSnapshot.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<PairSnapshot> CODEC = Codec.of(PairSnapshot.class);

  public StateSnapshot of(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }

  /** Returns the number of blocks of both chains that a node skips by starting here. */
  public long sumOfHeights() {
    return LongMath.saturatedAdd(alpha.header().height(), delta.header().height());
  }

  /** Returns the distinct roots of the non-empty state trees of both chains. */
  public Stream<Hash> treeRoots() {
    return Stream.of(alpha, delta)
        .flatMap(snapshot -> snapshot.trees().stream())
        .filter(tree -> !tree.equals(StateTree.EMPTY.root().hash()))
        .distinct();
  }

  /**
   * Returns how many validator changes of a chain {@link #check} needs. Delta's anchor may be
   * beyond Alpha's snapshot.
   */
  public int validatorChangesNeededToVerify(ChainKind kind) {
    return Math.max(of(kind).countValidatorChanges(), delta.countValidatorChanges());
  }

  /**
   * Verifies the signatures of both snapshots, and that they fit each other. Returns empty on
   * success.
   */
  public Optional<Rejection> check(ChainTrust ofAlpha, ChainTrust ofDelta) {
    return alpha
        .check(ofAlpha)
        .or(() -> delta.check(ofDelta))
        .or(() -> checkDeltaMatchesAlpha(ofAlpha));
  }

  /**
   * Delta's anchor is Alpha's block or a later one, and Delta has the committee that Alpha has
   * after it.
   */
  private Optional<Rejection> checkDeltaMatchesAlpha(ChainTrust ofAlpha) {
    BlockId anchor = delta.header().anchor().orElseThrow();
    Hash beforeSplit =
        delta
            .split()
            .map(split -> split.header().committee())
            .orElse(delta.header().nextCommittee());
    boolean fits =
        (anchor.height() > alpha.header().height() || anchor.equals(BlockId.of(alpha.header())))
            && beforeSplit.equals(ofAlpha.committees().at(anchor.height() + 1).hash())
            && alpha.split().filter(split -> !deltaSplitMatches(split)).isEmpty();
    return fits
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                "snapshot-mismatched",
                lenientFormat(
                    "The Delta snapshot, which refers to Alpha block %s, does not fit the Alpha snapshot of height %s.",
                    anchor.height(), alpha.header().height())));
  }

  private boolean deltaSplitMatches(SplitProof activation) {
    return delta
        .split()
        .filter(closing -> closing.stayers().equals(activation.stayers()))
        .flatMap(closing -> closing.header().anchor())
        .equals(Optional.of(BlockId.of(activation.header())));
  }
}

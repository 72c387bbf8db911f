package org.alphadelta.protocol.ledger.proof;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * A certified block and the state tree roots after it, from which a node can start without the
 * earlier blocks. The roots are in the order of {@code Mappings.of}. If an upgrade has changed the
 * chain's committee, {@code split} proves that change. Validator changes travel separately, because
 * their number has no limit.
 *
 * @param ancestors the tree of the blocks before this one, without which a node could not check the
 *     next header
 */
@Encoded(maxBytes = StateSnapshot.MAX_BYTES)
public record StateSnapshot(
    @Field(1) CertifiedBlock block,
    @Field(value = 2, max = MAX_TREES) List<Hash> trees,
    @Field(3) Optional<SplitProof> split,
    @Field(4) BlockTree ancestors)
    implements Canonical {
  public static final int MAX_BYTES =
      CertifiedBlock.MAX_BYTES + SplitProof.MAX_BYTES + BlockTree.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  static final int MAX_TREES = 16;

  public StateSnapshot {
    trees = List.copyOf(trees);
  }

  public static StateSnapshot of(
      CertifiedBlock block, ChainState state, Optional<SplitProof> split, BlockTree ancestors) {
    return new StateSnapshot(block, state.roots(), split, ancestors);
  }

  public Header header() {
    return block.block().header();
  }

  /** Returns the claimed number of validator changes up to and including this block. */
  public int countValidatorChanges() {
    return split.map(at -> at.header().epoch()).orElse(header().nextEpoch());
  }

  /**
   * Verifies the snapshot, and returns empty if a node may start from it. {@code trust} must have
   * followed the chain's validator changes at least up to the snapshot. The snapshot must also name
   * the committee of the next block, and hold the transactions and the ancestors of its own block.
   */
  public Optional<Rejection> check(ChainTrust trust) {
    Header header = header();
    Committee next =
        split.map(SplitProof::stayers).orElseGet(() -> trust.committees().at(header.height() + 1));
    if (!header.nextCommittee().equals(next.hash())
        || !block.block().transactionRoot().equals(header.transactionRoot())) {
      return Optional.of(
          invalidSnapshot(
              "Block " + header.height() + " has the wrong next committee or transactions."));
    }
    if (!ancestors.matchesAncestorRoot(header)) {
      return Optional.of(
          invalidSnapshot(
              "Its tree of earlier blocks does not match block " + header.height() + "."));
    }
    return trust
        .checkState(header, block.certificate(), trees, split)
        .map(why -> invalidSnapshot(why.sentence()));
  }

  private static Rejection invalidSnapshot(String reason) {
    return Rejection.of("snapshot-wrong", "The snapshot is invalid. " + reason);
  }
}

package org.alphadelta.protocol.ledger.sync;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.BlockStore;

/** Asks which block precedes the {@code known} block at a lower {@code height}. */
public record AncestorQuery(@Field(1) ChainId chain, @Field(2) long height, @Field(3) BlockId known)
    implements Canonical {

  public AncestorQuery {
    checkArgument(
        height >= 1 && height < known.height(),
        "block %s has no ancestor at height %s",
        known.height(),
        height);
  }

  /** Returns empty if the store lacks either block, or has another block than the known one. */
  public Optional<AncestorProof> answer(BlockStore store) {
    return store
        .proveAncestor(height, known.height())
        .filter(proof -> proof.descendant().hash().equals(known.hash()));
  }

  /** Returns empty if the proof answers this query. */
  Optional<Rejection> check(AncestorProof proof) {
    long proven = proof.ancestor().height();
    return proven == height
        ? proof.check(known)
        : Optional.of(
            Rejection.of(AncestorProof.WRONG, "a proof of block " + proven, "block " + height));
  }
}

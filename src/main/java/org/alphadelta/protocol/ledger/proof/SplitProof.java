package org.alphadelta.protocol.ledger.proof;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * Proves that an upgrade changed a chain's committee, for verifiers of a later state snapshot or
 * state proof; see {@link ChainTrust}. The proof holds the header and commit certificate of the
 * last block before the change, the state tree roots after that block, and the validators that
 * remain.
 */
@Encoded(maxBytes = SplitProof.MAX_BYTES)
public record SplitProof(
    @Field(1) Header header,
    @Field(2) CommitCertificate certificate,
    @Field(3) Committee stayers,
    @Field(value = 4, max = StateSnapshot.MAX_TREES) List<Hash> trees)
    implements Canonical {
  public static final int MAX_BYTES =
      Certificates.MAX_BYTES + Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  public static final Codec<SplitProof> CODEC = Codec.of(SplitProof.class);

  public SplitProof {
    trees = List.copyOf(trees);
  }

  /**
   * Returns the proof for the last block before an upgrade changes the committee, or empty for any
   * other block.
   */
  public static Optional<SplitProof> of(CertifiedBlock block, Committee next, ChainState after) {
    Header header = block.block().header();
    return header.upgrade().isEmpty()
        ? Optional.empty()
        : Optional.of(new SplitProof(header, block.certificate(), next, after.roots()));
  }

  /** Returns this proof without the state, for a verifier that follows only the committee. */
  public CommitteeChange asChange() {
    return new CommitteeChange(header, certificate, stayers);
  }

  /** Returns whether the block at a height comes after this split, and so does not count. */
  public boolean isBefore(long height) {
    return header.height() < height;
  }
}

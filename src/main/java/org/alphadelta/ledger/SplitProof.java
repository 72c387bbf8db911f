package org.alphadelta.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * Proves that an upgrade changed a chain's committee, for verifiers of a later state snapshot or
 * state proof; see {@link ChainTrust}. The proof holds the header and commit certificate of the
 * last block before the change, the state tree roots after that block, and the validators that
 * remain.
 */
public record SplitProof(
    Header header, CommitCertificate certificate, Committee stayers, List<Hash> trees)
    implements Canonical {
  public static final int MAX_BYTES =
      Certificates.MAX_BYTES + Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  public static final Codec<SplitProof> CODEC =
      Codec.of(
          "split proof",
          MAX_BYTES,
          Field.of(1, "header", Header.CODEC, SplitProof::header),
          Field.of(2, "certificate", CommitCertificate.CODEC, SplitProof::certificate),
          Field.of(3, "stayers", Committee.CODEC, SplitProof::stayers),
          Field.list(4, "trees", StateSnapshot.MAX_TREES, FieldType.HASH, SplitProof::trees),
          SplitProof::new);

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

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

package org.alphadelta.protocol.ledger.proof;

import java.util.Optional;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;

/**
 * Proves one change of a chain's committee: the header of the last block before the change, the old
 * committee's certificate for it, and the committee that the header names as the next. The series
 * of these proofs leads a verifier from the genesis to the committee of any height, like the epoch
 * change proofs of Diem. An upgrade has a {@link SplitProof} instead.
 */
@Encoded(maxBytes = CommitteeChange.MAX_BYTES)
public record CommitteeChange(
    @Field(1) Header header, @Field(2) CommitCertificate certificate, @Field(3) Committee next)
    implements Canonical {
  public static final int MAX_BYTES =
      Certificates.MAX_BYTES + Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  public static final Codec<CommitteeChange> CODEC = Codec.of(CommitteeChange.class);

  /** Returns the proof for a block that ends with a validator change, or empty for any other. */
  public static Optional<CommitteeChange> of(CertifiedBlock block, Committee next) {
    Header header = block.block().header();
    return header.upgrade().isPresent() || header.committee().equals(header.nextCommittee())
        ? Optional.empty()
        : Optional.of(new CommitteeChange(header, block.certificate(), next));
  }
}

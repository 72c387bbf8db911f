package org.alphadelta.protocol.ledger.block;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalReader;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.CommitCertificate;

/**
 * A final block as it is stored and served. With a certificate, its bytes are those of a {@link
 * CertifiedBlock}.
 *
 * @param certificate empty if the node has accepted the block as part of a {@link BlockBatch}, or
 *     no longer keeps its certificate
 */
@Encoded(maxBytes = CertifiedBlock.MAX_BYTES)
public record CommittedBlock(
    @Field(1) Block block, @Field(2) Optional<CommitCertificate> certificate) implements Canonical {
  public static final Codec<CommittedBlock> CODEC = Codec.of(CommittedBlock.class);

  /** Returns whether a block's canonical bytes have a certificate. It decodes no transaction. */
  public static boolean hasCertificate(Bytes encoded) {
    return CanonicalReader.firstFieldLength(encoded) < encoded.length();
  }

  public static CommittedBlock of(CertifiedBlock certified) {
    return new CommittedBlock(certified.block(), Optional.of(certified.certificate()));
  }

  /** Returns a block without a certificate of its own. */
  public static CommittedBlock withoutCertificate(Block block) {
    return new CommittedBlock(block, Optional.empty());
  }

  public Optional<CertifiedBlock> toCertified() {
    return certificate.map(own -> new CertifiedBlock(block, own));
  }
}

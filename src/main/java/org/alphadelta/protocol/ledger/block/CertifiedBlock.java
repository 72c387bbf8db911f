package org.alphadelta.protocol.ledger.block;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;

/** A final block with its commit certificate. */
@Encoded(maxBytes = CertifiedBlock.MAX_BYTES)
public record CertifiedBlock(@Field(1) Block block, @Field(2) CommitCertificate certificate)
    implements Canonical {
  public static final int MAX_BYTES = Block.MAX_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;
}

package org.alphadelta.ledger;

import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** A final block with its commit certificate. */
public record CertifiedBlock(@Field(1) Block block, @Field(2) CommitCertificate certificate)
    implements Canonical {
  public static final int MAX_BYTES = Block.MAX_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<CertifiedBlock> CODEC =
      Codec.of(CertifiedBlock.class, "certified block", MAX_BYTES);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

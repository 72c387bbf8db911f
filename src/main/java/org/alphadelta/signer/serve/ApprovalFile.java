package org.alphadelta.signer.serve;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.signer.SignerFrame;

/**
 * The stored form of an approval.
 *
 * @param expiresMillis milliseconds since 1970, by the clock of the signer's host
 */
@Encoded(name = "signer approval", maxBytes = SignerFrame.MAX_BYTES)
record ApprovalFile(@Field(1) Permission permission, @Field(2) long expiresMillis)
    implements Canonical {
  static final Codec<ApprovalFile> CODEC = Codec.of(ApprovalFile.class);
}

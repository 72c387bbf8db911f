package org.alphadelta.signer.serve;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.signer.SignerFrame;

/**
 * The stored form of an approval.
 *
 * @param expiresMillis milliseconds since 1970, by the clock of the signer's host
 */
record ApprovalFile(Permission permission, long expiresMillis) implements Canonical {
  static final Codec<ApprovalFile> CODEC =
      Codec.of(
          "signer approval",
          SignerFrame.MAX_BYTES,
          Field.of(1, "permission", Permission.CODEC, ApprovalFile::permission),
          Field.of(2, "expires_millis", FieldType.UINT64, ApprovalFile::expiresMillis),
          ApprovalFile::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

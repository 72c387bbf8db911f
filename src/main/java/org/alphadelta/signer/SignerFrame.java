package org.alphadelta.signer;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One message on the connection between a node and its signer.
 *
 * @param id chosen by the node for a request, and repeated in the answer; 0 for a hello
 */
public record SignerFrame(long id, SignerMessage message) implements Canonical {
  /** The size limit in bytes. It has room for the largest message together with its context. */
  public static final int MAX_BYTES = 256 * 1024;

  public static final Codec<SignerFrame> CODEC =
      Codec.of(
          "signer frame",
          MAX_BYTES,
          Field.of(1, "id", FieldType.UINT64, SignerFrame::id),
          Field.oneOf(SignerMessage.FAMILY, SignerFrame::message),
          SignerFrame::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}

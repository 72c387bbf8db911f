package org.alphadelta.signer;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * One message on the connection between a node and its signer.
 *
 * @param id chosen by the node for a request, and repeated in the answer; {@link
 *     SignerMessage#REVISION} for a hello
 */
@Encoded(maxBytes = SignerFrame.MAX_BYTES)
public record SignerFrame(@Field(1) long id, @Field(2) SignerMessage message) implements Canonical {
  /** The size limit in bytes. It has room for the largest message together with its context. */
  public static final int MAX_BYTES = 256 * 1024;

  public static final Codec<SignerFrame> CODEC = Codec.of(SignerFrame.class);
}

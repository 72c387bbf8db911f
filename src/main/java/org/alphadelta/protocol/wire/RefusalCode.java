package org.alphadelta.protocol.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The reasons why a node refuses a connection during the handshake. */
public enum RefusalCode implements Numbered, Labeled {
  WRONG_NETWORK,
  WRONG_PROTOCOL,
  /**
   * The refusing node does not have the chains that the dialer asked for. The refusal names the
   * chains that it runs instead.
   */
  WRONG_GENESIS,
  WRONG_NODE_KEY,
  SELF_CONNECTION,
  BAD_PROOF,
  UNEXPECTED_MESSAGE;

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<RefusalCode> TYPE =
      Numbered.type("refusal code", RefusalCode.class);

  @Override
  public String toString() {
    return label();
  }
}

package org.alphadelta.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** Why a node refuses a connection. */
public enum RefusalCode implements Numbered, Labeled {
  WRONG_NETWORK,
  WRONG_PROTOCOL,
  /** The node does not have the wanted pair; the refusal names the one it has. */
  WRONG_GENESIS,
  WRONG_NODE_KEY,
  SELF_CONNECTION,
  BAD_PROOF,
  UNEXPECTED_MESSAGE,
  /** No connection slot is free. */
  BUSY,
  /** The node has banned this one. */
  BANNED;

  /** As a field of a value. */
  public static final FieldType<RefusalCode> TYPE =
      Numbered.type("refusal code", RefusalCode.class);

  @Override
  public String toString() {
    return label();
  }
}

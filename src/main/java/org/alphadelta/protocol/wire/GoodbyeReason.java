package org.alphadelta.protocol.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** The reasons why a node closes an established connection. */
public enum GoodbyeReason implements Numbered, Labeled {
  STOPPING,
  /** The two nodes already have another connection. */
  DUPLICATE,
  /** The peer read too slowly. */
  TOO_SLOW,
  SILENT,
  MALFORMED,

  MISBEHAVED,
  /** This node has switched to other chains. */
  CHAIN_CHANGED,
  /** The node has no connection slot for the peer. */
  SLOT_NEEDED;

  /** Encodes this enum as a field of a {@code Codec}. */
  public static final FieldType<GoodbyeReason> TYPE = Numbered.type("reason", GoodbyeReason.class);

  @Override
  public String toString() {
    return label();
  }
}

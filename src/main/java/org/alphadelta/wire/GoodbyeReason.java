package org.alphadelta.wire;

import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/** Why a node closes an established connection. */
public enum GoodbyeReason implements Numbered, Labeled {
  STOPPING,
  /** There is another connection between the two nodes. */
  DUPLICATE,
  /** The peer read too slowly. */
  TOO_SLOW,
  SILENT,
  MALFORMED,
  /** A message outside the granted scope. */
  OUT_OF_SCOPE,
  MISBEHAVED,
  /** This node serves other chains now. */
  CHAIN_CHANGED,
  /** A committee member or pinned peer needs the connection slot. */
  PLACE_NEEDED;

  /** As a field of a value. */
  public static final FieldType<GoodbyeReason> TYPE = Numbered.type("reason", GoodbyeReason.class);

  @Override
  public String toString() {
    return label();
  }
}

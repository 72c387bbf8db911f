package org.alphadelta.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;

/** A message between nodes; a frame holds it in an {@link Envelope}, in the field of its kind. */
public sealed interface WireMessage extends Canonical permits HandshakeMessage, PeerMessage {
  FrameKind frameKind();

  /** How many things its receiver checks, reads or stores for it. */
  default int items() {
    return 1;
  }

  /** Time of one processor that this message costs its receiver at most. */
  default long costNanos() {
    return frameKind().costNanos(items());
  }

  /** The message alone; {@link Envelope} adds its kind. */
  @Override
  default Bytes canonical() {
    return frameKind().message().encode(this);
  }
}

package org.alphadelta.protocol.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;

/** Any message between nodes. A frame carries one message in an {@link Envelope}. */
public sealed interface WireMessage extends Canonical permits HandshakeMessage, PeerMessage {
  /** Returns the kind of frame that carries this message. */
  default FrameKind frameKind() {
    return FrameKind.ofMessage(this);
  }

  /**
   * Returns the number of items, such as transactions or requested blocks, that the receiver must
   * verify, read or store for this message.
   */
  default int countItems() {
    return 1;
  }

  /** Returns the receiver's worst-case CPU time for this message. */
  default long costNanos() {
    return frameKind().costNanos(countItems());
  }

  /** Returns the most heap, in bytes, that this message takes, given the length of its frame. */
  default long memoryBytes(int length) {
    return frameKind().memoryBytes(length);
  }

  /** Encodes the message without its {@link Envelope}. */
  @Override
  default Bytes canonical() {
    return frameKind().messageCodec().encode(this);
  }
}

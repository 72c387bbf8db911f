package org.alphadelta.protocol.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;

/** The result of {@link FrameReader#next}. */
public sealed interface FrameRead {
  /** A complete frame within its size limit. Decode its content with {@link Envelope#decode}. */
  record Whole(FrameKind kind, Bytes content) implements FrameRead {}

  /** The next frame is incomplete, or no memory is available for it yet. */
  record NeedsMore() implements FrameRead {}

  /**
   * The incoming bytes violate the protocol. Every later call of {@link FrameReader#next} returns
   * the same result.
   */
  record Broken(Rejection rejection) implements FrameRead {}
}

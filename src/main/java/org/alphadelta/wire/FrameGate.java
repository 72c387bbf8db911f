package org.alphadelta.wire;

import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * Decides from a frame's kind and length whether to read it. It is called repeatedly until the
 * frame is complete.
 */
public interface FrameGate {
  /** Returns a rejection if the frame is not allowed. */
  Optional<Rejection> refuse(FrameKind kind, long length);

  /** Returns whether memory is reserved for a frame larger than {@link Limits#UNASKED_BYTES}. */
  boolean hasRoom(FrameKind kind, int length);
}

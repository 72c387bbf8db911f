package org.alphadelta.protocol.wire;

import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * Decides from an incoming frame's kind and length whether to read the frame. {@link FrameReader}
 * may ask several times about one frame while its bytes arrive.
 */
public interface FrameGate {
  /**
   * Returns a rejection if the peer may not send a frame of this kind and length now, or empty if
   * it may.
   */
  Optional<Rejection> checkAllowed(FrameKind kind, long length);

  /**
   * Returns whether memory has been reserved to receive this frame. If not, the reader waits. Only
   * frames larger than {@link Limits#UNASKED_BYTES} need a reservation.
   */
  boolean hasRoom(FrameKind kind, int length);
}

package org.alphadelta.protocol.wire;

import java.util.Optional;

/**
 * Says who may send a kind of frame, and up to how many bytes. The size limit of the frame's
 * message applies as well.
 *
 * @param unasked the limit for an unsolicited frame from any peer
 * @param member the limit for an unsolicited frame from a committee member
 * @param question the request that this kind responds to
 * @param answers the maximum number of responses per request
 */
record FrameSize(int unasked, int member, Optional<FrameKind> question, int answers) {

  /** Any peer may send the frame without a request. */
  static final FrameSize UNASKED =
      new FrameSize(Limits.UNASKED_BYTES, Limits.UNASKED_BYTES, Optional.empty(), 0);

  /**
   * Only committee members may exceed {@link Limits#UNASKED_BYTES}. A member needs no prior
   * request, because its response may arrive on a different connection than the one that carried
   * the request.
   */
  static final FrameSize OF_MEMBERS =
      new FrameSize(Limits.UNASKED_BYTES, Integer.MAX_VALUE, Optional.empty(), 0);

  /** The frame is allowed only as the single response to a request. */
  static FrameSize responseTo(FrameKind question) {
    return new FrameSize(0, 0, Optional.of(question), 1);
  }

  /** The frame may exceed {@link Limits#UNASKED_BYTES} only as a response to a request. */
  static FrameSize smallOrResponseTo(FrameKind question, int answers) {
    return new FrameSize(
        Limits.UNASKED_BYTES, Limits.UNASKED_BYTES, Optional.of(question), answers);
  }
}

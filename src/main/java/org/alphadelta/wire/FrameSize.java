package org.alphadelta.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;

/**
 * The size limits for one kind of frame, in bytes.
 *
 * @param unasked the limit for an unsolicited frame from any peer
 * @param member the limit for an unsolicited frame from a committee member
 * @param answer the limit for a response to this node's request
 * @param question the request that this kind responds to
 * @param answers the maximum number of responses per request
 */
record FrameSize(
    int unasked, int member, int answer, Optional<FrameHandling> question, int answers) {
  FrameSize {
    checkArgument(
        unasked <= Limits.UNASKED_BYTES,
        "an unsolicited frame may have at most %s bytes, found %s",
        Limits.UNASKED_BYTES,
        unasked);
  }

  /** Returns the limits for a frame that any peer may send without a request. */
  static FrameSize unasked(int most) {
    return new FrameSize(most, most, 0, Optional.empty(), 0);
  }

  /**
   * Returns the limits for a frame that only members may send at full size. They need no request,
   * because a response may arrive on a newer connection than the request.
   */
  static FrameSize ofMembers(int most) {
    return new FrameSize(Math.min(most, Limits.UNASKED_BYTES), most, 0, Optional.empty(), 0);
  }

  /** Returns the limits for a frame that is allowed only as the single response to a request. */
  static FrameSize answers(FrameHandling question, int most) {
    return new FrameSize(0, 0, most, Optional.of(question), 1);
  }

  /**
   * Returns the limits for a frame that may be unsolicited if small, and large only as one of the
   * responses to a request.
   */
  static FrameSize smallOrAnswers(FrameHandling question, int answers, int most) {
    int small = Math.min(most, Limits.UNASKED_BYTES);
    return new FrameSize(small, small, most, Optional.of(question), answers);
  }

  /** Returns the largest of the limits, which the codec enforces. */
  int cap() {
    return Math.max(member, answer);
  }
}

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
   * Returns the size limits for a frame that committee members may send with up to {@code most}
   * bytes. Other peers are held to {@link Limits#UNASKED_BYTES}. A member needs no prior request,
   * because its response may arrive on a different connection than the one that carried the
   * request.
   */
  static FrameSize ofMembers(int most) {
    return new FrameSize(Math.min(most, Limits.UNASKED_BYTES), most, 0, Optional.empty(), 0);
  }

  /** Returns the limits for a frame that is allowed only as the single response to a request. */
  static FrameSize answers(FrameHandling question, int most) {
    return new FrameSize(0, 0, most, Optional.of(question), 1);
  }

  /**
   * Returns the size limits for a kind of frame that may arrive with or without a request. Without
   * one, any peer may send up to {@link Limits#UNASKED_BYTES}.
   *
   * @param question the kind of request that this frame responds to
   * @param answers the maximum number of response frames per request
   * @param most the maximum size of each response frame, in bytes
   */
  static FrameSize smallOrAnswers(FrameHandling question, int answers, int most) {
    int small = Math.min(most, Limits.UNASKED_BYTES);
    return new FrameSize(small, small, most, Optional.of(question), answers);
  }

  /**
   * Returns the largest size in bytes that a frame of this kind may have, from any sender. The
   * frame's codec enforces this size.
   */
  int cap() {
    return Math.max(member, answer);
  }
}

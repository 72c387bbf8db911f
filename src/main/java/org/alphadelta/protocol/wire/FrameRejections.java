package org.alphadelta.protocol.wire;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Rejection;

/**
 * Creates the rejections for invalid incoming frames. After a frame is rejected, nothing more is
 * read from that connection.
 */
final class FrameRejections {
  private FrameRejections() {}

  /** Rejects a frame that is too short to hold any message. */
  static Rejection tooShort(long length) {
    return Rejection.of(
        "frame-too-short",
        "a frame of " + length + " bytes",
        "at least " + FrameReader.MIN_CONTENT + " bytes");
  }

  /**
   * Rejects a frame whose content does not start with the protobuf tag of a known frame kind, in
   * canonical encoding.
   */
  static Rejection unknownKind(String tag) {
    return Rejection.of("frame-kind-unknown", "frame tag " + tag, "the tag of a known frame kind");
  }

  /** Rejects a known kind of frame that is not allowed in the connection's phase. */
  static Rejection notAllowedInPhase(FrameKind kind, Phase phase) {
    return Rejection.of(
        "frame-not-taken",
        "A " + kind + " frame is not allowed in connection phase " + phase + ".");
  }

  /**
   * Rejects a frame whose declared length exceeds the limit for its kind. No memory has been
   * allocated for it.
   */
  static Rejection tooLong(FrameKind kind, long length, int cap) {
    return Rejection.of(
        "frame-too-long", kind + " of " + length + " bytes", "at most " + cap + " bytes");
  }

  /** Rejects a response or a large frame that this node did not request from the peer. */
  static Rejection unasked(FrameKind kind, long length, int most) {
    return Rejection.of(
        "frame-unasked",
        lenientFormat(
            "The peer sent an unsolicited %s frame of %s bytes; the limit without a request is %s"
                + " bytes.",
            kind, length, most));
  }
}

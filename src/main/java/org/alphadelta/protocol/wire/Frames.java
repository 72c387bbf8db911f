package org.alphadelta.protocol.wire;

import java.nio.ByteBuffer;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;

/**
 * Encodes messages as frames: a 4-byte big-endian length, then the envelope. {@link FrameReader}
 * reads them.
 */
public final class Frames {
  /** The size of the length that precedes a frame's content. */
  public static final int LENGTH_BYTES = 4;

  private Frames() {}

  /**
   * Encodes one message as a frame.
   *
   * @throws UnsafeState if the message exceeds its kind's size limit, which is a bug in the caller
   */
  public static Bytes encode(WireMessage message) {
    Bytes content = new Envelope(message).canonical();
    byte[] length = ByteBuffer.allocate(LENGTH_BYTES).putInt(content.length()).array();
    return Bytes.join(List.of(Bytes.of(length), content));
  }
}

package org.alphadelta.protocol.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Decoded;

/**
 * The content of a frame: a protobuf message with a single field, whose number is the {@link
 * FrameKind}.
 */
public record Envelope(WireMessage message) implements Canonical {
  /** Decodes the content of a frame of this kind. */
  public static Decoded<WireMessage> decode(FrameKind kind, Bytes content) {
    return kind.envelopeCodec().decode(content, kind.maxBytes()).map(Envelope::message);
  }

  @Override
  public Bytes canonical() {
    return message.frameKind().envelopeCodec().encode(this);
  }
}

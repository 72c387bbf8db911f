package org.alphadelta.node.p2p.socket;

import akka.util.ByteString;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/** A message and its frame, which is encoded once for all connections that send it. */
public final class SharedFrame {
  private final WireMessage message;
  private @Nullable ByteString encoded;

  public SharedFrame(WireMessage message) {
    this.message = message;
  }

  /** Reuses the frame of an equal message. */
  public SharedFrame(WireMessage message, ByteString encoded) {
    this.message = message;
    this.encoded = encoded;
  }

  public WireMessage message() {
    return message;
  }

  public synchronized ByteString bytes() {
    if (encoded == null) {
      encoded = ByteString.fromArrayUnsafe(Frames.encode(message).toArray());
    }
    return encoded;
  }
}

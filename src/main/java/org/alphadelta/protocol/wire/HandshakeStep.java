package org.alphadelta.protocol.wire;

import java.util.List;

/**
 * The result of one handshake step. The caller first sends the messages in {@code send}, in order.
 */
public sealed interface HandshakeStep {
  List<HandshakeMessage> send();

  record Continue(HandshakeState state, List<HandshakeMessage> send) implements HandshakeStep {
    public Continue {
      send = List.copyOf(send);
    }
  }

  /** Both sides have proven their keys. */
  record Established(HandshakeResult result, List<HandshakeMessage> send) implements HandshakeStep {
    public Established {
      send = List.copyOf(send);
    }
  }

  /** The handshake failed. The caller closes the connection after sending {@code send}. */
  record Failed(HandshakeRejection rejection, List<HandshakeMessage> send)
      implements HandshakeStep {
    public Failed {
      send = List.copyOf(send);
    }
  }
}

package org.alphadelta.wire;

/** The state of one side of a handshake. {@link Handshake} lists the legal transitions. */
public sealed interface HandshakeState {
  /** Returns the kind of message expected next. A refusal may also arrive at any time. */
  FrameKind awaited();

  /** The initial state. A dialer has sent its hello, and a listener has sent nothing. */
  record AwaitsHello() implements HandshakeState {
    @Override
    public FrameKind awaited() {
      return FrameKind.HELLO;
    }
  }

  /** The dialer has accepted the listener's hello and waits for its proof. */
  record DialerAwaitsProof(Hello listener) implements HandshakeState {
    @Override
    public FrameKind awaited() {
      return FrameKind.PROOF;
    }
  }

  /** The dialer has verified the listener and sent its own proof. */
  record DialerAwaitsWelcome(Hello listener) implements HandshakeState {
    @Override
    public FrameKind awaited() {
      return FrameKind.WELCOME;
    }
  }

  /** The listener has admitted the dialer and sent its own hello and proof. */
  record ListenerAwaitsProof(Hello dialer, Scope granted) implements HandshakeState {
    @Override
    public FrameKind awaited() {
      return FrameKind.PROOF;
    }
  }
}

package org.alphadelta.protocol.wire;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;

/** The state of one side of a handshake. {@link Handshake} lists the legal transitions. */
public sealed interface HandshakeState {
  /** Returns the kind of message expected next. A refusal may also arrive at any time. */
  default FrameKind expectedKind() {
    return switch (this) {
      case AwaitsHello awaiting -> FrameKind.HELLO;
      case DialerAwaitsProof awaiting -> FrameKind.PROOF;
      case DialerAwaitsWelcome awaiting -> FrameKind.WELCOME;
      case ListenerAwaitsProof awaiting -> FrameKind.PROOF;
    };
  }

  /** Returns the peer's hello, once it has arrived. */
  default Optional<Hello> peerHello() {
    return switch (this) {
      case AwaitsHello awaiting -> Optional.empty();
      case DialerAwaitsProof awaiting -> Optional.of(awaiting.listener());
      case DialerAwaitsWelcome awaiting -> Optional.of(awaiting.listener());
      case ListenerAwaitsProof awaiting -> Optional.of(awaiting.dialer());
    };
  }

  /** The initial state. A dialer has sent its hello, and a listener has sent nothing. */
  record AwaitsHello() implements HandshakeState {}

  /**
   * The dialer has accepted the listener's hello message and waits for the listener to prove its
   * keys.
   */
  record DialerAwaitsProof(Hello listener) implements HandshakeState {}

  /**
   * The dialer has verified the listener's keys and has sent the proof of its own keys. It waits
   * for the listener's welcome message.
   */
  record DialerAwaitsWelcome(Hello listener, List<PublicKey> validatorKeys)
      implements HandshakeState {
    public DialerAwaitsWelcome {
      validatorKeys = List.copyOf(validatorKeys);
    }
  }

  /**
   * The listener has accepted the dialer's hello message, and has sent its own hello and the proof
   * of its keys. It waits for the dialer to prove its keys.
   */
  record ListenerAwaitsProof(Hello dialer, Scope granted) implements HandshakeState {}
}

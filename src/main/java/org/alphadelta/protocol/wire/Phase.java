package org.alphadelta.protocol.wire;

import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * The phase of a connection, which determines the kinds of frame that are accepted. When used as a
 * {@link FrameGate}, a phase checks only a frame's kind and maximum size, and ignores who sent the
 * frame.
 *
 * <p>A connection starts in DIALING or ACCEPTING. A successful handshake moves it to FULL,
 * READ_ONLY or BOOTSTRAP, according to the granted {@link Scope}.
 */
public enum Phase implements FrameGate {
  /** This node dialed the connection, and the handshake is not complete yet. */
  DIALING,
  /** This node accepted the connection, and the dialer has not proven its keys yet. */
  ACCEPTING,
  FULL,
  READ_ONLY,
  BOOTSTRAP;

  /** Returns whether frames of this kind are accepted in this phase. */
  public boolean accepts(FrameKind kind) {
    if (kind.carries(HandshakeMessage.class)) {
      return this == DIALING || (this == ACCEPTING && kind != FrameKind.WELCOME);
    }
    boolean forJoiners = kind.carries(GenesisMessage.class) || kind.isFor(Destination.CONNECTION);
    return switch (this) {
      case DIALING, ACCEPTING -> false;
      case BOOTSTRAP -> forJoiners;
      case READ_ONLY ->
          forJoiners
              || kind.isFor(Destination.BLOCK_FETCHER)
              || kind.isFor(Destination.BLOCK_SERVER);
      case FULL -> true;
    };
  }

  @Override
  public Optional<Rejection> checkAllowed(FrameKind kind, long length) {
    if (!accepts(kind)) {
      return Optional.of(FrameRejections.notAllowedInPhase(kind, this));
    }
    return length > kind.maxBytes()
        ? Optional.of(FrameRejections.tooLong(kind, length, kind.maxBytes()))
        : Optional.empty();
  }

  @Override
  public boolean hasRoom(FrameKind kind, int length) {
    return true;
  }
}

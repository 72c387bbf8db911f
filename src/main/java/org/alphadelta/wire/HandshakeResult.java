package org.alphadelta.wire;

import java.util.Optional;
import org.alphadelta.core.PublicKey;

/**
 * The result of a successful handshake.
 *
 * @param peer the peer's hello, whose keys are now proven
 * @param wanted the chains that the dialer asked for
 * @param protocol the newest protocol version that both sides support
 */
public record HandshakeResult(Side side, Hello peer, Wanted wanted, Scope scope, int protocol) {
  public PublicKey nodeKey() {
    return peer.nodeKey();
  }

  /** Returns the peer's proven validator key, if it has one. */
  public Optional<PublicKey> validatorKey() {
    return peer.validatorKey();
  }
}

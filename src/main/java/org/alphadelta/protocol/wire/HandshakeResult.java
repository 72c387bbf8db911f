package org.alphadelta.protocol.wire;

import java.util.List;
import org.alphadelta.core.PublicKey;

/**
 * The result of a successful handshake.
 *
 * @param peer the peer's hello, whose node key is now proven
 * @param validatorKeys the validator keys that the peer has proven so far
 * @param wanted the chains that the dialer asked for
 */
public record HandshakeResult(
    Side side, Hello peer, List<PublicKey> validatorKeys, Wanted wanted, Scope scope) {
  public HandshakeResult {
    validatorKeys = List.copyOf(validatorKeys);
  }

  public PublicKey nodeKey() {
    return peer.nodeKey();
  }
}

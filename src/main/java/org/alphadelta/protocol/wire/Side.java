package org.alphadelta.protocol.wire;

import org.alphadelta.core.codec.Numbered;

/**
 * The two sides of a connection. The handshake signatures cover the signer's side, so an attacker
 * cannot send a node's own signature back to it as the other side's.
 */
public enum Side implements Numbered {
  DIALER,
  LISTENER;

  Side other() {
    return switch (this) {
      case DIALER -> LISTENER;
      case LISTENER -> DIALER;
    };
  }
}

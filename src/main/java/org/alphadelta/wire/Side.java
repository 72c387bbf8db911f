package org.alphadelta.wire;

/**
 * The two sides of a connection. The handshake signatures cover the signer's side, so an attacker
 * cannot send a node's own signature back to it as the other side's.
 */
public enum Side {
  DIALER(1),
  LISTENER(2);

  private final int number;

  Side(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  Side other() {
    return switch (this) {
      case DIALER -> LISTENER;
      case LISTENER -> DIALER;
    };
  }
}

package org.alphadelta.wire;

/**
 * The two sides of a connection. A handshake proof signs its side, so it cannot be reflected back
 * to its signer.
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

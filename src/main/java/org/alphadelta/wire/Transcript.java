package org.alphadelta.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.CanonicalWriter;

/**
 * The hello messages of both sides of a handshake. Each side signs them to prove its keys. The
 * signed bytes also include the signer's side, the kind of key and the requested chain, so a
 * signature cannot be reused anywhere else.
 */
record Transcript(Hello dialer, Hello listener) {
  /** The key with which a node signs the handshake: its node key or its validator key. */
  enum Key {
    NODE(1),
    VALIDATOR(2);

    private final int number;

    Key(int number) {
      this.number = number;
    }
  }

  /**
   * Builds the transcript from this node's hello and the peer's hello. The dialer's hello always
   * comes first, so both sides get the same result.
   */
  static Transcript of(Side ownSide, Hello own, Hello peer) {
    return switch (ownSide) {
      case DIALER -> new Transcript(own, peer);
      case LISTENER -> new Transcript(peer, own);
    };
  }

  Bytes signingBytes(Side signer, Key key) {
    Bytes content =
        new CanonicalWriter()
            .uint(1, signer.number())
            .uint(2, key.number)
            .bytes(3, dialer.nodeKey().bytes())
            .bytes(4, listener.nodeKey().bytes())
            .bytes(5, dialer.nonce())
            .bytes(6, listener.nonce())
            .message(7, dialer)
            .message(8, listener)
            .toBytes();
    return Purpose.HANDSHAKE.signingBytes(dialer.wanted().chain(), content);
  }
}

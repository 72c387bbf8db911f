package org.alphadelta.wire;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.CanonicalWriter;

/**
 * The two hellos of a connection, which the handshake proofs sign. The signed bytes also include
 * the signer's side, the kind of key and the requested chain, so a proof cannot be reused anywhere
 * else.
 */
record Transcript(Hello dialer, Hello listener) {
  /** The kind of key that signs a proof. */
  enum Key {
    NODE(1),
    VALIDATOR(2);

    private final int number;

    Key(int number) {
      this.number = number;
    }
  }

  /**
   * Builds the transcript from one side's own and received hello. Both sides get the same result.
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

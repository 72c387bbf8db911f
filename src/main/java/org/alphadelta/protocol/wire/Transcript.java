package org.alphadelta.protocol.wire;

import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.Numbered;

/**
 * The hello messages of both sides of a handshake. Each side signs them to prove its keys. The
 * signed bytes also include the signer's side, the kind of key and the requested chain, so a
 * signature cannot be reused anywhere else.
 */
public record Transcript(Hello dialer, Hello listener) {
  /** The fields that {@link #signingBytes} writes. */
  @Encoded(name = "transcript")
  private record Content(
      @Field(1) int side,
      @Field(2) int key,
      @Field(3) Bytes dialerKey,
      @Field(4) Bytes listenerKey,
      @Field(5) Bytes dialerNonce,
      @Field(6) Bytes listenerNonce,
      @Field(7) Hello dialer,
      @Field(8) Hello listener) {
    static final Codec<Content> CODEC = Codec.of(Content.class);
  }

  /** The key with which a node signs the handshake: its node key or its validator key. */
  enum Key implements Numbered {
    NODE,
    VALIDATOR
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

  /**
   * Returns whether {@code message} is what a validator key signs in some handshake. A remote
   * signer checks this.
   *
   * @param content the part of the message after its purpose and chain
   */
  public static boolean isValidatorProof(Bytes content, Bytes message) {
    // Only the hellos are kept. Comparing with the message checks the other fields.
    return Content.CODEC.decode(content, content.length()).toOptional().stream()
        .map(found -> new Transcript(found.dialer, found.listener))
        .flatMap(
            found -> Stream.of(Side.values()).map(side -> found.signingBytes(side, Key.VALIDATOR)))
        .anyMatch(message::equals);
  }

  Bytes signingBytes(Side signer, Key key) {
    Bytes content =
        new CanonicalWriter()
            .uint(1, signer.number())
            .uint(2, key.number())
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

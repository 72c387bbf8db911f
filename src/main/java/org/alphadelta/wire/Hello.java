package org.alphadelta.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The first message that each side sends in a handshake. Its node key is unproven until the
 * sender's {@link HandshakeMessage.Proof} arrives.
 *
 * @param wanted the chains that the dialer asks for; the listener may serve several chains, so its
 *     hello repeats the dialer's choice
 * @param nonce random bytes, new for every connection
 * @param activation the height at which an upgrade of the requested chains will take effect, if an
 *     upgrade is certain
 * @param software the sender's software version, for display
 */
public record Hello(
    int protocolMin,
    int protocolMax,
    Wanted wanted,
    Bytes nonce,
    PublicKey nodeKey,
    Optional<ListenAddress> listen,
    Optional<Long> activation,
    String software)
    implements HandshakeMessage {
  public static final Codec<Hello> CODEC =
      Codec.of(
          "hello",
          Codec.SMALL_BYTES,
          Field.of(1, "protocol_min", FieldType.UINT32, Hello::protocolMin),
          Field.of(2, "protocol_max", FieldType.UINT32, Hello::protocolMax),
          Field.of(3, "wanted", Wanted.CODEC, Hello::wanted),
          Field.of(4, "nonce", FieldType.BYTES, Hello::nonce),
          Field.of(5, "node_key", FieldType.PUBLIC_KEY, Hello::nodeKey),
          Field.optional(7, "listen", ListenAddress.CODEC, Hello::listen),
          Field.optional(8, "activation_height", FieldType.UINT64, Hello::activation),
          Field.of(9, "software", FieldType.TEXT, Hello::software),
          Hello::new);

  public static final int NONCE_BYTES = 32;

  /** The oldest version of the peer protocol that this build supports. */
  public static final int OLDEST_PROTOCOL = 1;

  public static final int NEWEST_PROTOCOL = 1;

  public Hello {
    checkArgument(
        protocolMin >= 1 && protocolMax >= protocolMin,
        "protocol versions must be a range starting at 1 or above, found %s to %s",
        protocolMin,
        protocolMax);
    if (nonce.length() != NONCE_BYTES) {
      throw new IllegalArgumentException(
          "a nonce must have " + NONCE_BYTES + " bytes, found " + nonce.length());
    }
    if (activation.isPresent() && activation.get() < 1) {
      throw new IllegalArgumentException(
          "an activation height must be at least 1, found " + activation.get());
    }
    Text.require("software label", software, Text.MAX_LABEL);
  }

  /**
   * Returns the hello with which a listening node responds to a dialer. It is a copy of this hello
   * that names the chains that the dialer asked for ({@code dialed}). {@code scheduled} is the
   * height at which an upgrade of those chains will take effect, if any.
   */
  Hello answering(Wanted dialed, Optional<Long> scheduled) {
    return new Hello(protocolMin, protocolMax, dialed, nonce, nodeKey, listen, scheduled, software);
  }
}

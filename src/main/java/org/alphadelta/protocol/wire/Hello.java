package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Field;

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
    @Field(1) int protocolMin,
    @Field(2) int protocolMax,
    @Field(3) Wanted wanted,
    @Field(4) Bytes nonce,
    @Field(5) PublicKey nodeKey,
    @Field(7) Optional<ListenAddress> listen,
    @Field(value = 8, name = "activation_height") Optional<Long> activation,
    @Field(9) String software)
    implements HandshakeMessage {

  public static final int NONCE_BYTES = 32;

  /** The oldest version of the peer protocol that this build supports. */
  public static final int OLDEST_PROTOCOL = 3;

  public static final int NEWEST_PROTOCOL = 3;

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
    Text.requirePrintable("software label", software, Text.MAX_LABEL);
  }

  /**
   * Returns the hello with which a listening node responds to a dialer. It is a copy of this hello
   * that names the chains that the dialer asked for ({@code dialed}). {@code scheduled} is the
   * height at which an upgrade of those chains will take effect, if any.
   */
  Hello toReply(Wanted dialed, Optional<Long> scheduled) {
    return new Hello(protocolMin, protocolMax, dialed, nonce, nodeKey, listen, scheduled, software);
  }
}

package org.alphadelta.protocol.wire;

import java.util.Optional;

/**
 * Decides whether the listening side accepts an incoming connection. It is called once per
 * connection, before the dialer has proven its keys. It must return immediately, without I/O, and
 * never throw.
 *
 * <p>A dialer that asks for specific chains can be granted {@link Scope#FULL} or {@link
 * Scope#READ_ONLY}. A dialer that does not know its genesis can be granted {@link Scope#BOOTSTRAP}.
 */
@FunctionalInterface
public interface Admission {
  Decision admit(Hello dialer);

  /**
   * Returns the height at which an upgrade will take effect on the requested chains. Returns empty
   * unless this node already knows that an upgrade will happen. This node announces the height in
   * its first handshake message.
   */
  default Optional<Long> activationHeight(Wanted chain) {
    return Optional.empty();
  }

  /**
   * The decision on an incoming connection. It either refuses the dialer, or grants the set of
   * messages that the dialer may send once it has proven its keys.
   */
  sealed interface Decision {
    record Granted(Scope scope) implements Decision {}

    record Refused(HandshakeMessage.Refusal refusal) implements Decision {}
  }
}

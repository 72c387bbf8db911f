package org.alphadelta.wire;

import java.util.Optional;

/**
 * Decides whether the listening side accepts an incoming connection. It is called once per
 * connection, before the dialer has proven its keys. It must return immediately, from memory, and
 * never throw.
 *
 * <p>A dialer that names a genesis pair can get {@link Scope#FULL} or {@link Scope#READ_ONLY}. A
 * dialer that does not know its genesis can get {@link Scope#BOOTSTRAP}.
 */
@FunctionalInterface
public interface Admission {
  Decision admit(Hello dialer);

  /**
   * Returns the activation height of an upgrade that is certain on the given chain, which the hello
   * announces.
   */
  default Optional<Long> activation(Wanted chain) {
    return Optional.empty();
  }

  /** The decision: a scope that takes effect once the dialer has proven its keys, or a refusal. */
  sealed interface Decision {
    record Granted(Scope scope) implements Decision {}

    record Refused(HandshakeMessage.Refusal refusal) implements Decision {}
  }
}

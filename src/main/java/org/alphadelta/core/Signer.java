package org.alphadelta.core;

import java.time.Duration;
import java.util.Optional;

/**
 * Signs with one private key. Signing is deterministic (RFC 8032): the same message always gives
 * the same signature.
 */
public interface Signer {
  PublicKey publicKey();

  Signature sign(Bytes message);

  /**
   * Returns this key for the signatures that an operator's command asks for. A built-in signer
   * takes that as their approval, so nothing that a node does by itself may use the result.
   *
   * @param timeLeft after which the command must have no effect
   */
  default Signer forCommand(Duration timeLeft) {
    return this;
  }

  /** Returns why this key is known to be unable to sign now, as a sentence. It does not block. */
  default Optional<Rejection> reasonUnableToSign() {
    return Optional.empty();
  }
}

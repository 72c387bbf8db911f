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
   * Asks for a signature without waiting for a signer in another process.
   *
   * @param context shows the signer what the message means; empty if it needs no explanation
   * @throws SignerUnavailable if the request was not sent
   */
  default Request request(Bytes message, Optional<Bytes> context) {
    return () -> Optional.of(sign(message));
  }

  /** A request that was sent. The signer may have signed even if no answer ever arrives. */
  interface Request {
    /**
     * Returns the verified signature, or empty if it is still on its way. All calls together block
     * for a few milliseconds at most.
     *
     * @throws SignerUnavailable if no answer will arrive; the request may be sent again
     * @throws SignerRefused if the signer has refused
     */
    Optional<Signature> poll();
  }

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

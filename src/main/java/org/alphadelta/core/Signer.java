package org.alphadelta.core;

import java.util.Optional;

/**
 * Signs with one private key. Signing is deterministic (RFC 8032): the same message always gives
 * the same signature.
 */
public interface Signer {
  PublicKey publicKey();

  Signature sign(Bytes message);

  /** Returns why this key is known to be unable to sign now, as a sentence. It does not block. */
  default Optional<Rejection> reasonUnableToSign() {
    return Optional.empty();
  }
}

package org.alphadelta.core;

/**
 * Signs with one private key. Signing is deterministic (RFC 8032): the same message always gives
 * the same signature.
 */
public interface Signer {
  PublicKey publicKey();

  Signature sign(Bytes message);
}

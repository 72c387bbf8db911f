package org.alphadelta.core;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Port to the signature verifier. Pure: the same arguments always give the same result. Never
 * throws, whatever bytes a peer chose.
 */
@FunctionalInterface
public interface SignatureVerifier {
  boolean verify(PublicKey key, Bytes message, Signature signature);

  /**
   * Says that these claims are about to be verified one by one, by a rule such as {@code
   * SignedTransaction::verify}. A verifier that remembers may check them together now; no result
   * changes.
   */
  default <T> void expect(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {}
}

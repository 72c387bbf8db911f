package org.alphadelta.core;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Verifies signatures. The same arguments always give the same result, and malformed input never
 * causes an exception.
 */
@FunctionalInterface
public interface SignatureVerifier {
  boolean verify(PublicKey key, Bytes message, Signature signature);

  /**
   * Announces that these items will next be verified one by one with {@code rule}, such as {@code
   * SignedTransaction::verify}. A caching verifier may verify them as a batch now. The results do
   * not change.
   */
  default <T> void expect(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {}
}

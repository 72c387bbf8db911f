package org.alphadelta.core;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Verifies signatures. The same arguments always give the same result, and malformed input never
 * causes an exception.
 */
@FunctionalInterface
public interface SignatureVerifier {
  /** Accepts everything. It is only for signatures that this process has made or verified. */
  SignatureVerifier VOUCHED = (key, message, signature) -> true;

  boolean verify(PublicKey key, Bytes message, Signature signature);

  /**
   * Hints that the caller is about to verify the signatures of these items one by one. A caching
   * verifier may verify them now as a batch, so that the later calls are fast. The hint never
   * changes a result.
   *
   * @param claims the signed items, such as transactions
   * @param rule verifies one item, such as {@code SignedTransaction::verify}
   */
  default <T> void preverify(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {}
}

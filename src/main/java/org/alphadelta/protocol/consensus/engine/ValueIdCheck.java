package org.alphadelta.protocol.consensus.engine;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/**
 * Checks that a received block body has the given block hash, before the block is validated.
 * Without this check, a peer could send a wrong body and get a good block's hash marked invalid.
 * The result must depend only on the arguments. The check must be cheap, and must not throw.
 */
@FunctionalInterface
public interface ValueIdCheck {
  boolean matches(Hash value, Bytes body);

  /**
   * Like {@link #matches}, for a block that is not validated now, so that nothing is worth caching.
   */
  default boolean matchesUncached(Hash value, Bytes body) {
    return matches(value, body);
  }
}

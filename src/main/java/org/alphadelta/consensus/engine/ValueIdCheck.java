package org.alphadelta.consensus.engine;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;

/**
 * Checks that a block body matches a block hash. The check must be pure and cheap, and must not
 * throw. It does not validate the block, so a wrong body from a peer cannot get a good hash marked
 * invalid.
 */
@FunctionalInterface
public interface ValueIdCheck {
  boolean names(Hash value, Bytes body);
}

package org.alphadelta.inspect.verify;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.EventId;

/**
 * A journal event's claim that a chain has a certain block at a certain height.
 *
 * @param alpha the Alpha genesis hash that identifies the chain pair
 */
public record BlockClaim(EventId at, Hash alpha, ChainKind kind, long height, Hash block) {}

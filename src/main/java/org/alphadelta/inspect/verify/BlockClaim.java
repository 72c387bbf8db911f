package org.alphadelta.inspect.verify;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.EventId;

/**
 * An event says that a chain has this block.
 *
 * @param alpha genesis hash of the pair's Alpha
 */
public record BlockClaim(EventId at, Hash alpha, ChainKind kind, long height, Hash block) {}

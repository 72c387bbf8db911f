package org.alphadelta.journal.inspect.verify;

import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.EventId;

/**
 * A journal event's claim that a chain has a certain block at a certain height.
 *
 * @param alpha the Alpha genesis hash that identifies the chain pair
 * @param wasStored whether the node records the event only after it has stored the block
 */
public record BlockClaim(
    EventId at, Hash alpha, ChainKind kind, long height, Hash block, boolean wasStored) {
  /** Creates the claim of an event that the node has derived from its own chain. */
  public BlockClaim(EventId at, Hash alpha, ChainKind kind, long height, Hash block) {
    this(at, alpha, kind, height, block, true);
  }

  /** Returns this claim for an event that may rest on a proof from a peer. */
  public BlockClaim asPossiblyNotStored() {
    return new BlockClaim(at, alpha, kind, height, block, false);
  }
}

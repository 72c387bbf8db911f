package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Committee;

/**
 * The facts about an executed Alpha block that Delta needs: its hash, the committee of the next
 * height, and the upgrade approved in it, if any. Height 0 is Alpha's genesis.
 */
public record AlphaBlock(long height, Hash hash, Committee nextCommittee, Optional<Hash> upgrade) {
  public Anchor anchor() {
    return new Anchor(height, hash);
  }
}

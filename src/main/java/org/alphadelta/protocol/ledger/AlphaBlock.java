package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;

/**
 * The facts about an executed Alpha block that Delta needs: its hash, the committee of the next
 * height, and the upgrade approved in it, if any. Height 0 is Alpha's genesis.
 */
public record AlphaBlock(long height, Hash hash, Committee nextCommittee, Optional<Hash> upgrade) {
  public BlockId anchor() {
    return new BlockId(height, hash);
  }
}

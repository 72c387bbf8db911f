package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.chain.ChainId;

/**
 * Port to the final blocks that one machine of a validator has and another may lack. Without them a
 * block that a lost machine did not get out would be gone, with signatures above it. Calls may
 * block, and throw when they fail.
 */
public interface SharedBlocks {
  /** Of a node that shares nothing. */
  SharedBlocks NONE =
      new SharedBlocks() {
        @Override
        public void share(ChainId chain, CertifiedBlock block) {}

        @Override
        public Optional<CertifiedBlock> block(ChainId chain, long height) {
          return Optional.empty();
        }
      };

  /** Durable on return, and idempotent; before the block is stored on this machine. */
  void share(ChainId chain, CertifiedBlock block);

  /** Not verified; empty once every machine stores it. */
  Optional<CertifiedBlock> block(ChainId chain, long height);
}

package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.chain.ChainId;

/**
 * Shares final blocks between the machines of a clustered validator. Without it, a failing machine
 * could take the only copy of a block with it, after the validator has already signed at later
 * heights. Calls may block, and throw on failure.
 */
public interface SharedBlocks {
  /** The implementation for a node that is not clustered. It shares nothing. */
  SharedBlocks NONE =
      new SharedBlocks() {
        @Override
        public void share(ChainId chain, CertifiedBlock block) {}

        @Override
        public Optional<CertifiedBlock> block(ChainId chain, long height) {
          return Optional.empty();
        }
      };

  /** Shares a block durably and idempotently. Call it before storing the block on this machine. */
  void share(ChainId chain, CertifiedBlock block);

  /**
   * Returns a shared block, which is not verified. It is empty once every machine has stored the
   * block.
   */
  Optional<CertifiedBlock> block(ChainId chain, long height);
}

package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.chain.ChainId;

/**
 * Shares final blocks between the machines of a clustered validator, which is one validator that
 * runs on several machines for failover. Otherwise the signing machine could fail with the only
 * copy of a block, after it has already signed at later heights. Calls may block, and throw on
 * failure.
 */
public interface SharedBlocks {
  /**
   * The implementation for a validator that runs on a single machine. It shares no blocks and never
   * returns one.
   */
  SharedBlocks NONE =
      new SharedBlocks() {
        @Override
        public void share(ChainId chain, CertifiedBlock block) {}

        @Override
        public Optional<CertifiedBlock> block(ChainId chain, long height) {
          return Optional.empty();
        }
      };

  /**
   * Makes a final block available to the other machines that run this validator. The call is
   * durable and idempotent. Call it before storing the block on this machine.
   */
  void share(ChainId chain, CertifiedBlock block);

  /**
   * Returns a block that one of this validator's machines has shared, or empty if there is none at
   * this height. A shared block is deleted once every machine has stored it. The caller must verify
   * the block.
   */
  Optional<CertifiedBlock> block(ChainId chain, long height);
}

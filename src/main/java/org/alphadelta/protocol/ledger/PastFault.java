package org.alphadelta.protocol.ledger;

import org.alphadelta.core.Hash;

/**
 * Blocks that a faulty release has made final. A final block is never undone, so every later build
 * keeps the faulty rule, and applies it where {@link #covers} says. See
 * docs/runbooks/nodes-disagree.md#a-release-is-faulty. Bitcoin Core's {@code
 * script_flag_exceptions} are the model.
 *
 * <p>The list is code and not a setting, because all nodes must agree on it, and no operator should
 * be talked into accepting an invalid block.
 */
public enum PastFault {
  ;

  private final String genesis;
  private final long firstHeight;
  private final long lastHeight;

  /** {@code genesis} is the chain's genesis hash in hexadecimal. Both heights are included. */
  PastFault(String genesis, long firstHeight, long lastHeight) {
    this.genesis = genesis;
    this.firstHeight = firstHeight;
    this.lastHeight = lastHeight;
  }

  /** Returns whether a block must be executed as the faulty release did. */
  public boolean covers(BlockContext block) {
    return block.height() >= firstHeight
        && block.height() <= lastHeight
        && block.chain().genesis().equals(Hash.ofHex(genesis));
  }
}

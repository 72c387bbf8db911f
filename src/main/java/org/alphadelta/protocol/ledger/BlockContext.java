package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.GovernanceContext;

/**
 * The context in which a block executes: its chain and parameters, its height and committee, the
 * hash of its parent, and for a Delta block the Alpha block that it refers to.
 */
public record BlockContext(
    ChainId chain,
    ChainParameters parameters,
    long deltaMinAlphaBlocks,
    Committee committee,
    long height,
    Hash previous,
    Optional<AlphaBlock> anchor) {
  public BlockContext {
    if (anchor.isPresent() != (chain.kind() == ChainKind.DELTA)) {
      throw new IllegalArgumentException(
          "a Delta block must have an anchor and an Alpha block must not; wrong for "
              + chain.kind());
    }
  }

  public GovernanceContext governance() {
    return new GovernanceContext(chain, parameters, committee, height, deltaMinAlphaBlocks);
  }
}

package org.alphadelta.chaos.check;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * A block that an honest node has stored.
 *
 * @param node the first honest node that stored it
 * @param committee the validators of the block's height
 * @param defect why the block is invalid, leaving its certificate aside
 * @param change the states before and after the block, or empty if the checker could not execute
 *     this block or an earlier one
 */
public record FinalBlock(
    ChainName chain,
    String node,
    CommittedBlock copy,
    Committee committee,
    Optional<String> defect,
    Optional<Change> change) {
  /** The effect of a block. */
  public record Change(ChainState before, ChainState after) {}

  public Header header() {
    return copy.block().header();
  }

  /** Returns the keys in the copy's certificate, or empty if it has none. */
  public Optional<List<PublicKey>> signers() {
    return copy.certificate()
        .map(own -> own.signatures().stream().map(VoteSignature::validator).toList());
  }

  public long height() {
    return header().height();
  }

  /**
   * Returns the height of the Alpha block that a Delta block refers to, or 0 for an Alpha block.
   */
  public long alphaAnchorHeight() {
    return header().anchor().map(BlockId::height).orElse(0L);
  }
}

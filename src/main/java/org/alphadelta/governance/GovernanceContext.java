package org.alphadelta.governance;

import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;

/**
 * The context in which a governance transaction executes: the Alpha chain, its parameters and
 * {@code delta_min_alpha_blocks}, and the height and committee of the block.
 */
public record GovernanceContext(
    ChainId chain,
    ChainParameters parameters,
    Committee committee,
    long height,
    long deltaMinAlphaBlocks) {}

package org.alphadelta.protocol.governance;

import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;

/**
 * The context in which a governance transaction executes: the id and parameters of the Alpha chain,
 * and the height and committee of the block. {@code deltaMinAlphaBlocks} is the height that Alpha
 * must reach before the Delta chain starts.
 */
public record GovernanceContext(
    ChainId chain,
    ChainParameters parameters,
    Committee committee,
    long height,
    long deltaMinAlphaBlocks) {}

package org.alphadelta.consensus.engine;

import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.chain.ChainId;

/** The fixed configuration of an engine: its chain, its timeouts and its proposer selection. */
public record EngineConfig(ChainId chain, Timeouts timeouts, Proposers proposers) {}

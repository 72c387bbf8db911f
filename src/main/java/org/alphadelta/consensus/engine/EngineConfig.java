package org.alphadelta.consensus.engine;

import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.chain.ChainId;

/** Constants of an engine: its chain, its timers, the choice of proposers. */
public record EngineConfig(ChainId chain, Timeouts timeouts, Proposers proposers) {}

/**
 * Tendermint consensus (arXiv 1807.04938, Algorithm 1) for one chain, without threads, clocks,
 * sockets or knowledge of block contents.
 *
 * <p>In comments, "consensus rule 19" refers to {@code docs/reference/consensus-rules.md}, and
 * "L22" or "paper line 22" refers to Algorithm 1. There are two additions to the paper: (a) a
 * re-proposal carries the polka certificate of its valid round, and (b) validators broadcast polka
 * certificates.
 *
 * <p>Read the subpackages in this order: {@code message} (votes, proposals and certificates),
 * {@code round} (the state machine), {@code signing} (double-signing protection) and {@code engine}
 * (write-ahead log and peer messages).
 */
@NullMarked
package org.alphadelta.protocol.consensus;

import org.jspecify.annotations.NullMarked;

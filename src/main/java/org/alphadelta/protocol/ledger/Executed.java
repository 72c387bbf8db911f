package org.alphadelta.protocol.ledger;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * The result of executing a block: the new state, the committee of the next height, and the upgrade
 * for which the block changes the committee, if any.
 */
public record Executed(ChainState state, Committee nextCommittee, Optional<Hash> upgrade) {}

package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;

/**
 * Result of executing a block: the next state, the committee of the next height, the upgrade
 * approved in it.
 */
public record Executed(ChainState state, Committee nextCommittee, Optional<Hash> upgrade) {}

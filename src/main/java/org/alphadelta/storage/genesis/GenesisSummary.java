package org.alphadelta.storage.genesis;

import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;

/** The id and the first committee of a stored genesis pair, without its accounts. */
public record GenesisSummary(GenesisPairId pair, Committee committee) {}

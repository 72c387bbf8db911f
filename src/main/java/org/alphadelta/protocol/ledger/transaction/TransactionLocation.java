package org.alphadelta.protocol.ledger.transaction;

/**
 * The position of a transaction: the height of its block, and its index in the block, counted from
 * 0.
 */
public record TransactionLocation(long height, int index) {}

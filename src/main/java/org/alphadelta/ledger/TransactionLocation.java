package org.alphadelta.ledger;

/** Place of a transaction: its block's height and its index there, from 0. */
public record TransactionLocation(long height, int index) {}

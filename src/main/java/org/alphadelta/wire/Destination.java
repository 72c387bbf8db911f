package org.alphadelta.wire;

/** The components that receive peer messages. */
public enum Destination {
  /** The connection itself. */
  CONNECTION,
  /** The address book. */
  ADDRESSES,
  /** The consensus engine of the chain that the message names. */
  CONSENSUS,
  /** The block sync client of the chain that the message names. */
  BLOCK_FETCHER,
  /** The block sync server of the chain that the message names. */
  BLOCK_SERVER,
  /** The mempools of the connection's chain pair. */
  MEMPOOL,
  GENESIS_STORE,
  /** The search for a genesis, which runs only until the node has one. */
  GENESIS_SEARCH
}

package org.alphadelta.protocol.wire;

/** The components that receive peer messages. */
public enum Destination {
  /**
   * The actor that runs the connection. It handles handshake and control messages, such as pings,
   * itself.
   */
  CONNECTION,
  /** The address book. */
  ADDRESSES,
  /** The consensus engine of the chain that the message names. */
  CONSENSUS,
  /** The block sync client of the chain that the message names. */
  BLOCK_FETCHER,
  /** The block sync server of the chain that the message names. */
  BLOCK_SERVER,
  /** The Alpha and Delta mempools of the chains that the connection is for. */
  MEMPOOL,
  GENESIS_STORE,
  /**
   * The actor that searches for a genesis. It runs only on a joining node that has no genesis yet.
   */
  GENESIS_SEARCH
}

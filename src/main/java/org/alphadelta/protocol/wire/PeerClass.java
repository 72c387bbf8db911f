package org.alphadelta.protocol.wire;

/** The trust level of a peer, which determines how much of this node's resources it may use. */
public enum PeerClass {
  /** An untrusted peer. Anybody can create a node key, including attackers. */
  UNTRUSTED,
  /** A peer whose address the operator configured. */
  PINNED,
  /**
   * A committee member. The peer has proven a validator key that is in the committee of a chain
   * that this node serves, or that is scheduled to join it.
   */
  MEMBER
}

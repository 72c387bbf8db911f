package org.alphadelta.protocol.wire;

/**
 * The priority classes of frames sent to a peer, highest first. A frame never queues behind frames
 * of a lower priority.
 */
public enum Lane {
  /** Small, time-critical frames such as votes, which must not wait behind blocks. */
  URGENT,
  PROPOSALS,
  REST
}

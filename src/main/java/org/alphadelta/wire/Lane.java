package org.alphadelta.wire;

/**
 * The priority classes of frames sent to a peer, highest first. A frame never queues behind frames
 * of a lower priority.
 */
public enum Lane {
  /** Small, time-critical frames such as votes, which must not wait behind blocks. */
  URGENT(2 << 20),
  PROPOSALS(10 << 20),
  REST(17 << 20);

  private final int capBytes;

  Lane(int capBytes) {
    this.capBytes = capBytes;
  }

  /**
   * Returns the maximum number of bytes that may be queued for one peer at this priority. A peer
   * that reads so slowly that the queue overflows is disconnected.
   */
  public int capBytes() {
    return capBytes;
  }
}

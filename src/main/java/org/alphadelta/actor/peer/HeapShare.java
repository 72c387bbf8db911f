package org.alphadelta.actor.peer;

import java.util.Optional;
import org.alphadelta.actor.peer.budget.Handshakes;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.wire.Limits;

/**
 * Divides the part of the Java heap that is set aside for peer messages. Each connection gets a
 * fixed allowance for small messages. The rest is split into two equal pools for large messages:
 * one for committee members and configured peers, and one for untrusted peers.
 */
public record HeapShare(long heapBytes, int percent, int maxPeers) {
  /**
   * The memory in bytes that each connection may use for small frames that are being read, waiting
   * to be handled or queued for sending.
   */
  static final int CONNECTION_BYTES = 256 * 1024;

  /** The memory in bytes that a connection may use during its handshake. */
  static final int HANDSHAKE_BYTES = 64 * 1024;

  private static final long LARGEST_FRAME =
      (long) FrameReceiver.COPIES
          * Math.max(Limits.PARAMETERS_RESPONSE_BYTES, Limits.UPGRADE_CERTIFICATES_BYTES);

  private static final int MIB = 1024 * 1024;

  /**
   * Returns the size in bytes of each of the two shared memory pools, one for untrusted peers and
   * one for all other peers.
   */
  public long part() {
    return (heapBytes * percent / 100 - connections()) / 2;
  }

  private long connections() {
    return (long) maxPeers * CONNECTION_BYTES + (long) Handshakes.MAX * HANDSHAKE_BYTES;
  }

  /** Returns an error message for the operator if the heap is too small for the largest frame. */
  public Optional<String> problem() {
    if (part() >= LARGEST_FRAME) {
      return Optional.empty();
    }
    long least = (connections() + 2 * LARGEST_FRAME) * 100 / percent;
    return Optional.of(
        "the Java heap is too small: found "
            + heapBytes / MIB
            + " MiB, expected at least "
            + HeapShortage.xmxMib(least)
            + " MiB (-Xmx) for "
            + maxPeers
            + " peers (adn.p2p.max-peers) to fit into "
            + percent
            + " % of it (adn.p2p.memory)");
  }
}

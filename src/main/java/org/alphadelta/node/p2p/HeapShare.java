package org.alphadelta.node.p2p;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.FrameKind;

/** Divides the part of the Java heap that is set aside for peers, and creates their budget. */
public record HeapShare(long heapBytes, int percent, int maxPeers) {
  /** The average share of an untrusted peer, in bytes. */
  private static final int UNTRUSTED_BYTES = 128 * 1024;

  /** The memory in bytes that a connection may use during its handshake. */
  static final int HANDSHAKE_BYTES = 64 * 1024;

  /** The least room for frames: the bytes of the largest one, and a copy. */
  private static final long LARGEST_FRAME =
      2 * Stream.of(FrameKind.values()).mapToLong(FrameKind::maxBytes).max().orElseThrow();

  private static final int MIB = 1024 * 1024;

  private static final long MIN_SHARES_BYTES = 8 * MIB;

  /** The collector keeps this much of {@code -Xmx} for itself, or about a 20th of a large heap. */
  private static final long SURVIVOR_BYTES = 16 * MIB;

  /**
   * Creates the budget. What exceeds its least size goes to the trusted peers, and to untrusted
   * peers only on a large heap.
   */
  public PeerMemory createBudget(MonotonicClock clock) {
    long forUntrusted = Math.max(0, spareBytes() - minimumBytes()) / 4;
    long each = (spareBytes() - 2 * forUntrusted) / 2;
    return new PeerMemory(
        new PeerMemory.Size(MIN_SHARES_BYTES + each, LARGEST_FRAME + each),
        new PeerMemory.Size(untrustedSharesBytes() + forUntrusted, LARGEST_FRAME + forUntrusted),
        clock);
  }

  private long untrustedSharesBytes() {
    return Math.max(MIN_SHARES_BYTES, (long) maxPeers * UNTRUSTED_BYTES);
  }

  private long minimumBytes() {
    return (long) Handshakes.MAX * HANDSHAKE_BYTES
        + untrustedSharesBytes()
        + MIN_SHARES_BYTES
        + 2 * LARGEST_FRAME;
  }

  private long spareBytes() {
    return heapBytes * percent / 100 - minimumBytes();
  }

  /** Returns an error message for the operator if the heap is too small for the largest frame. */
  public Optional<String> checkHeapSize() {
    if (spareBytes() >= 0) {
      return Optional.empty();
    }
    long least = minimumBytes() * 100 / percent;
    return Optional.of(
        "the Java heap is too small: found "
            + heapBytes / MIB
            + " MiB, expected at least "
            + Math.ceilDiv(least + Math.max(SURVIVOR_BYTES, least / 20), MIB)
            + " MiB (-Xmx) for "
            + maxPeers
            + " peers (adn.p2p.max-peers) to fit into "
            + percent
            + " % of it (adn.p2p.memory-percent)");
  }
}

package org.alphadelta.protocol.wire;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * Decides which frames one peer may send. The decision depends on the connection's {@link Phase},
 * on how far the peer is trusted, and on which of this node's requests are still unanswered. Memory
 * limits are enforced elsewhere.
 */
public final class ExpectedFrames {
  /**
   * The maximum number of responses of one kind that this node expects from a peer. Without a
   * limit, the count would grow forever if the peer never responded.
   */
  static final int MAX_MISSING = 1_000;

  private final Map<FrameKind, Integer> missing = new EnumMap<>(FrameKind.class);

  /** Records a sent frame. If it is a request, the peer may now send the response. */
  public void onSent(FrameKind sent) {
    if (sent.maxResponseBytes() == 0) {
      return;
    }
    for (FrameKind kind : FrameKind.values()) {
      if (kind.requestKind().equals(Optional.of(sent))) {
        missing.merge(
            kind, kind.maxResponsesPerRequest(), (old, more) -> Math.min(MAX_MISSING, old + more));
      }
    }
  }

  /**
   * Records that a complete frame of this kind arrived. If this node was waiting for responses of
   * that kind, it now expects one fewer.
   */
  public void onReceived(FrameKind kind) {
    missing.computeIfPresent(kind, (k, left) -> left > 1 ? left - 1 : null);
  }

  /** Returns whether a response of this kind is outstanding. */
  public boolean isAwaited(FrameKind kind) {
    return missing.containsKey(kind);
  }

  /**
   * Checks whether the peer may send a frame of this kind and length now. Returns a rejection if
   * the connection's phase does not allow the kind, or if the frame is too long or needed a request
   * that this node did not send.
   */
  public Optional<Rejection> checkAllowed(
      Phase phase, PeerClass sender, FrameKind kind, long length) {
    int unasked = kind.maxUnsolicitedBytes(sender);
    return phase
        .checkAllowed(kind, length)
        .or(
            () ->
                length <= unasked || isAwaited(kind)
                    ? Optional.empty()
                    : Optional.of(FrameRejections.unasked(kind, length, unasked)));
  }
}

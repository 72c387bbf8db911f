package org.alphadelta.wire;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Rejection;

/**
 * Decides which frames one peer may send. This depends on the connection's phase, the peer's class
 * and this node's unanswered requests. Memory limits are enforced elsewhere.
 */
public final class ExpectedFrames {
  /**
   * The maximum number of outstanding responses counted per kind, because a peer may never respond.
   */
  static final int MAX_MISSING = 1_000;

  private final Map<FrameKind, Integer> missing = new EnumMap<>(FrameKind.class);

  /** Records a sent frame. If it is a request, the peer may now send the response. */
  public void asked(FrameKind sent) {
    for (FrameKind kind : FrameKind.values()) {
      if (kind.question().equals(Optional.of(sent))) {
        missing.merge(kind, kind.answers(), (old, more) -> Math.min(MAX_MISSING, old + more));
      }
    }
  }

  /** Records that a complete frame of this kind arrived. */
  public void arrived(FrameKind kind) {
    missing.computeIfPresent(kind, (k, left) -> left > 1 ? left - 1 : null);
  }

  /** Returns whether a response of this kind is outstanding. */
  public boolean isAsked(FrameKind kind) {
    return missing.containsKey(kind);
  }

  /** Returns a rejection if a peer of this class may not send this frame in this phase. */
  public Optional<Rejection> refuse(Phase phase, PeerClass sender, FrameKind kind, long length) {
    int unasked = kind.unasked(sender);
    return phase
        .refuse(kind, length)
        .or(
            () ->
                length <= unasked || isAsked(kind)
                    ? Optional.empty()
                    : Optional.of(FrameRejections.unasked(kind, length, unasked)));
  }
}

package org.alphadelta.actor.peer;

import org.alphadelta.actor.peer.socket.RoundTrip;

/**
 * A dialer's choice between a new link and the link that it already has to the same node. It
 * chooses before it sends its proof, so the listener never sees a link that is not wanted.
 */
public enum LinkChoice {
  /** The handshake ends here. */
  KEEP,
  /** The handshake goes on, and both ends apply their usual rule for duplicates. */
  CONNECT,
  /** The handshake goes on, and tells the listener to give up the older link. */
  REPLACE;

  /** What the dialer knows about the path of a link. */
  public enum Path {
    /** The node claims the dialed address, or the operator has configured its key there. */
    CLAIMED,
    /** A configured address, which may be the node's proxy or that of another validator. */
    UNCLAIMED,
    TUNNEL
  }

  /**
   * Chooses between two links.
   *
   * @param prompt whether the new link has shown a short round trip
   */
  public static LinkChoice of(PeerConnection older, Path path, boolean prompt) {
    if (prompt && (older.seeksOtherPath() || (older.isUnclaimed() && path == Path.CLAIMED))) {
      return REPLACE;
    }
    PeerClassification standing = older.standing();
    // A path that is quick only in handshakes can then cut a tunnel at most once a minute.
    boolean tunnelYields =
        standing.roundTrip().ageTicks() >= RoundTrip.MINUTE_TICKS
            || standing.roundTrip().isSlow()
            || (path == Path.CLAIMED && !standing.isReplacement());
    boolean shortens = prompt && older.isTunnel() && path != Path.TUNNEL && tunnelYields;
    return shortens || standing.silence().isSuspect() ? CONNECT : KEEP;
  }
}

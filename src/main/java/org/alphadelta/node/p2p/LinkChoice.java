package org.alphadelta.node.p2p;

/**
 * A dialer's choice between a new link and the link that it already has to the same node. It
 * chooses before it sends its proof, so the listener never sees a link that is not wanted.
 *
 * <p>A claimed address is better than a tunnel, and a tunnel is better than an unclaimed address.
 * Any path replaces a dead link, and any prompt path a slow one.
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
    boolean isBetter = path != Path.UNCLAIMED && older.isReplaceableByVouchedPath();
    if (prompt && (isBetter || older.isReplaceableByAnyPath())) {
      return REPLACE;
    }
    PeerClassification standing = older.standing();
    // A path that is quick only in handshakes can cut a tunnel at most once a minute.
    boolean tunnelYields =
        older.isTunnel() && (older.isPastReplacementCooldown() || standing.roundTrip().isSlow());
    if (prompt && path == Path.CLAIMED && tunnelYields) {
      return CONNECT;
    }
    return standing.silence().isSilentEnoughToReplace() ? CONNECT : KEEP;
  }

  /**
   * Returns whether a listener welcomes a direct link beside an older connection. It decides before
   * its welcome, so after a refusal both ends still have the older one.
   *
   * @param overtaken whether the older one has come during this handshake. The dialer may then have
   *     chosen without it, and the path may have held its proof back.
   */
  static boolean shouldListenerAccept(PeerConnection older, boolean overtaken) {
    return older.standing().silence().isSilentEnoughToReplace()
        || older.standing().roundTrip().isSlow()
        || !overtaken;
  }
}

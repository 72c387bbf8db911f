package org.alphadelta.node.p2p;

import java.util.Optional;
import org.alphadelta.protocol.wire.GoodbyeReason;

/**
 * Why a connection ended. It holds no text from the peer and no address, so it is safe to show.
 *
 * @param goodbye the reason that one side gave, or empty if the socket just closed
 * @param byPeer whether the peer gave that reason, which may then be a lie
 */
public record Departure(Optional<GoodbyeReason> goodbye, boolean byPeer) {
  public static final Departure LOST = new Departure(Optional.empty(), false);

  public static Departure byThisNode(GoodbyeReason reason) {
    return new Departure(Optional.of(reason), false);
  }

  /** Returns whether the peer has said that it has no connection slot for this node. */
  public boolean isForLackOfSlot() {
    return byPeer && goodbye.equals(Optional.of(GoodbyeReason.SLOT_NEEDED));
  }

  /** Returns the label of the goodbye's reason, or {@code connection-lost}. */
  public String code() {
    return goodbye.map(GoodbyeReason::label).orElse("connection-lost");
  }

  /** Returns a clause for the operator, such as "the connection was lost". */
  public String sentence() {
    if (byPeer && goodbye.equals(Optional.of(GoodbyeReason.STOPPING))) {
      return "it is stopping";
    }
    return goodbye
        .map(reason -> (byPeer ? "it" : "this node") + " closed the connection (" + reason + ")")
        .orElse("the connection was lost");
  }
}

package org.alphadelta.trust;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;

/** The other end of a victim's connections. Times are in ticks of {@link VirtualActors}. */
interface Remote {

  Identity identity();

  /** Returns how long it takes to connect, after the victim's start or a disconnect. */
  int ticksToConnect();

  /** Begins a connection, and says how the victim sees it. */
  Identity connect();

  /** Returns the responses to a message. {@code pair} is the one that the victim runs. */
  List<PeerMessage> answer(PeerMessage message, Optional<GenesisPairId> pair);

  int ticksToAnswer();

  /** Returns what it sends in this tick without a request. */
  default List<PeerMessage> volunteer() {
    return List.of();
  }

  default boolean hangsUp() {
    return false;
  }

  /** Reports that the victim has received a message. */
  default void delivered(PeerMessage message) {}

  /** Reports that the victim has closed the connection. */
  void dropped(String reason);

  /** A node's name, which fixes its node key, and the validator keys that it has proven. */
  record Identity(String name, PeerClass peerClass, List<PublicKey> keys) {}
}

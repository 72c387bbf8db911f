package org.alphadelta.node.p2p;

import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Stands between a node's actors and its connections, so that a test tool can drop, delay, replace
 * and add peer messages. A node runs with {@link #NONE}.
 *
 * <p>A message that the interceptor takes goes no further, unless it is passed to {@link #transmit}
 * or {@link #deliver}. The handshake, pings and goodbyes are not offered to it. The methods are
 * called on several threads, in order for each connection, and must not block.
 */
public interface PeerInterceptor {
  /** Takes no message. */
  PeerInterceptor NONE = new PeerInterceptor() {};

  /** A connection is established. This precedes all of its messages. */
  default void onPeerConnected(PeerConnection connection) {}

  /** A connection has closed. Messages that were already on their way may still be offered. */
  default void onPeerDisconnected(PeerConnection connection, Departure why) {}

  /**
   * Offers a message that an actor sends, and returns whether the interceptor takes it.
   *
   * @param written must be run or passed to {@link #transmit} if the message is taken. The actor
   *     may wait for it before it builds its next response.
   */
  default boolean interceptOutgoing(PeerConnection to, PeerMessage message, Runnable written) {
    return false;
  }

  /**
   * Offers a message from a peer, and returns whether the interceptor takes it. A taken message
   * holds its memory and counts against the connection's read window until the interceptor calls
   * {@link PeerConnection.Received#acknowledge}.
   */
  default boolean interceptIncoming(PeerConnection.Received received) {
    return false;
  }

  /**
   * Sends a message to the peer without offering it to the interceptor. Any thread may call this.
   *
   * @param written runs once the message is written to the socket, and never if the socket closes
   *     first
   */
  static void transmit(PeerConnection to, PeerMessage message, Runnable written) {
    to.peer().tell(new Peer.Transmit(new SharedFrame(message), written));
  }

  /**
   * Routes a message to the node's actors as if the peer had sent it. It is dropped if the
   * connection is closing. Any thread may call this.
   */
  static void deliver(PeerConnection from, PeerMessage message) {
    from.peer().tell(new Peer.Deliver(message));
  }

  /** Makes this node send no compact proposals, so that the interceptor can rewrite its blocks. */
  static void disableCompactBlocks(PeerConnection to) {
    to.standing().disableCompactBlocks();
  }
}

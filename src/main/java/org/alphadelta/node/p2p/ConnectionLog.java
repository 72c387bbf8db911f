package org.alphadelta.node.p2p;

import java.time.Duration;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeRejection;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Writes the log lines of a connection. Events that any untrusted peer can trigger are logged at
 * debug level only.
 */
record ConnectionLog(RemotePeer other) {

  /**
   * Logs a failed handshake at debug level, because it repeats on every dial and anyone can trigger
   * it. {@code UnreachablePeers} reports the failures that concern the operator.
   */
  void logHandshakeFailure(HandshakeRejection rejection) {
    LogCode.PEER_DETAIL.log("handshake with {} failed: {}", other.address(), rejection.sentence());
  }

  void logGoodbye(PeerMessage.Goodbye heard) {
    LogCode.PEER_DETAIL.log(
        "{} is closing the connection: {} {}", other.address(), heard.reason(), heard.text());
  }

  void logSlowPeer() {
    (isUntrusted() ? LogCode.PEER_DETAIL : LogCode.PEER_SLOW)
        .log("closing the connection to {}: it reads too slowly", other.address());
  }

  void logClosing(GoodbyeReason reason, String text) {
    (reason == GoodbyeReason.DUPLICATE || reason == GoodbyeReason.STOPPING || isUntrusted()
            ? LogCode.PEER_DETAIL
            : LogCode.PEER_CLOSING)
        .log("closing the connection to {}: {}, {}", other.address(), reason, text);
  }

  void logDisconnect(String reason) {
    LogCode.PEER_DETAIL.log("{}: {}", other.address(), reason);
  }

  void logUnhandledMessages(Duration after) {
    LogCode.PEER_BACKLOG.log(
        "messages from {} are still unhandled {} s after its connection closed",
        other.address(),
        after.toSeconds());
  }

  private boolean isUntrusted() {
    return other.peerClass() == PeerClass.UNTRUSTED;
  }
}

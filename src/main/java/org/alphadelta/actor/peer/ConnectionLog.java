package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.function.Supplier;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeRejection;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Writes the log lines of a connection. Events that any untrusted peer can trigger are logged at
 * debug level only.
 */
record ConnectionLog(Supplier<Logger> log, RemotePeer other) {

  /**
   * Logs a failed handshake at debug level, because it repeats on every dial and anyone can trigger
   * it. {@link UnreachablePeers} reports the failures that concern the operator.
   */
  void refused(HandshakeRejection rejection) {
    log.get().debug("handshake with {} failed: {}", other.address(), rejection.sentence());
  }

  void goodbye(PeerMessage.Goodbye heard) {
    log.get()
        .debug(
            "{} is closing the connection: {} {}", other.address(), heard.reason(), heard.text());
  }

  void slow() {
    log.get()
        .atLevel(isUntrusted() ? Level.DEBUG : Level.WARN)
        .log("closing the connection to {}: it reads too slowly", other.address());
  }

  void closing(GoodbyeReason reason, String text) {
    log.get()
        .atLevel(reason == GoodbyeReason.DUPLICATE || isUntrusted() ? Level.DEBUG : Level.INFO)
        .log("closing the connection to {}: {}, {}", other.address(), reason, text);
  }

  void gone(String reason) {
    log.get().debug("{}: {}", other.address(), reason);
  }

  void unhandled(Duration after) {
    log.get()
        .warn(
            "messages from {} are still unhandled {} s after its connection closed",
            other.address(),
            after.toSeconds());
  }

  private boolean isUntrusted() {
    return other.peerClass() == PeerClass.STRANGER;
  }
}

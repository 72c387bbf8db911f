package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.function.Supplier;
import org.alphadelta.core.PublicKey;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeRejection;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Side;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Writes the log lines of a connection. Events that any untrusted peer can trigger are logged at
 * debug level only.
 */
record ConnectionLog(Supplier<Logger> log, RemotePeer other) {

  void wrongKey(PublicKey found, PublicKey expected) {
    log.get().warn("{} has node key {}, expected {}", other.address(), found, expected);
  }

  /**
   * Logs a failed handshake. Routine refusals use debug level, because they repeat on every dial
   * attempt and anyone can trigger them.
   */
  void refused(Side own, HandshakeRejection rejection) {
    boolean usual = own == Side.LISTENER || rejection instanceof HandshakeRejection.RefusedByPeer;
    log.get()
        .atLevel(usual ? Level.DEBUG : Level.INFO)
        .log("handshake with {} failed: {}", other.address(), rejection.sentence());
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

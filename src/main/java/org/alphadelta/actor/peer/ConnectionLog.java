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

/** What operators read about one connection; of what anybody can cause they read nothing. */
final class ConnectionLog {
  private final Supplier<Logger> log;
  private final RemotePeer other;

  ConnectionLog(Supplier<Logger> log, RemotePeer other) {
    this.log = log;
    this.other = other;
  }

  void wrongKey(PublicKey found, PublicKey expected) {
    log.get().warn("{} has node key {}, expected {}", other.address(), found, expected);
  }

  /**
   * Two nodes of different chains meet again with every dial attempt, and anybody can dial and be
   * refused: neither is worth a line.
   */
  void refused(Side own, HandshakeRejection rejection) {
    boolean usual = own == Side.LISTENER || rejection instanceof HandshakeRejection.RefusedByPeer;
    log.get()
        .atLevel(usual ? Level.DEBUG : Level.INFO)
        .log("no connection to {}: {}", other.address(), rejection.sentence());
  }

  void goodbye(PeerMessage.Goodbye heard) {
    log.get()
        .debug("{} closes the connection: {} {}", other.address(), heard.reason(), heard.text());
  }

  void slow() {
    log.get()
        .atLevel(isStranger() ? Level.DEBUG : Level.WARN)
        .log("closing the connection to {}: it reads too slowly", other.address());
  }

  void closing(GoodbyeReason reason, String text) {
    log.get()
        .atLevel(reason == GoodbyeReason.DUPLICATE || isStranger() ? Level.DEBUG : Level.INFO)
        .log("closing the connection to {}: {}, {}", other.address(), reason, text);
  }

  void gone(String reason) {
    log.get().debug("{}: {}", other.address(), reason);
  }

  void unhandled(Duration after) {
    log.get()
        .warn(
            "messages of {} are still unhandled {} s after its end",
            other.address(),
            after.toSeconds());
  }

  private boolean isStranger() {
    return other.peerClass() == PeerClass.STRANGER;
  }
}

package org.alphadelta.actor.genesis;

import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.actor.SignatureChecks;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.genesis.SignedAttestation;

/** A peer's message with the result of verifying the attestations in it. */
record CheckedAttestations(
    PeerConnection.Received message, SignatureChecks.Checked<SignedAttestation> result) {

  /**
   * Verifies attestations in the background, or just acknowledges the message if there are none.
   * {@code then} runs on another thread and must do nothing but send a message.
   */
  static void check(
      SignatureChecks checks,
      PeerConnection.Received message,
      List<SignedAttestation> claims,
      Consumer<CheckedAttestations> then) {
    if (claims.isEmpty()) {
      message.done();
      return;
    }
    PeerConnection from = message.connection();
    checks.check(
        from.peerClass(),
        from.name(),
        claims,
        SignedAttestation::verify,
        result -> then.accept(new CheckedAttestations(message, result)));
  }

  PeerConnection from() {
    return message.connection();
  }
}

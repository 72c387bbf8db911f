package org.alphadelta.actor.genesis;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.actor.SignatureChecks;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.genesis.SignedAttestation;

/** A peer's message with the result of verifying the attestations in it. */
record CheckedAttestations(
    PeerConnection.Received message, SignatureChecks.Checked<SignedAttestation> result) {

  /**
   * Verifies the attestations in a peer's message in the background, and passes the result to
   * {@code then}. That callback runs on another thread, so it must only send an actor message. If
   * {@code claims} is empty, the peer's message is acknowledged and {@code then} is not called.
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
        from.owner(),
        claims,
        SignedAttestation::verify,
        result -> then.accept(new CheckedAttestations(message, result)));
  }

  PeerConnection from() {
    return message.connection();
  }

  /** Returns the valid attestations, and then the forged one at which the check stopped, if any. */
  List<SignedAttestation> examined() {
    return Stream.concat(result.valid().stream(), result.forged().stream()).toList();
  }
}

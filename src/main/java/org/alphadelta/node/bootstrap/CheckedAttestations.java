package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.protocol.genesis.SignedAttestation;

/** A peer's message with the result of verifying the attestations in it. */
record CheckedAttestations(
    PeerConnection.Received message, SignatureChecks.Checked<SignedAttestation> result) {

  /** Verifies attestations from a peer's message in the background, and sends the result. */
  static <C> void verifyInBackground(
      SignatureChecks checks,
      PeerConnection.Received message,
      List<SignedAttestation> claims,
      ActorRef<C> replyTo,
      Function<CheckedAttestations, C> wrap) {
    PeerConnection from = message.connection();
    checks.verifyAsync(
        from.peerClass(),
        from.costAccount(),
        claims,
        SignedAttestation::verify,
        result -> replyTo.tell(wrap.apply(new CheckedAttestations(message, result))));
  }

  PeerConnection sender() {
    return message.connection();
  }

  /** Returns the valid attestations, and then the forged one at which the check stopped, if any. */
  List<SignedAttestation> validAndForged() {
    return Stream.concat(result.valid().stream(), result.forged().stream()).toList();
  }
}

package org.alphadelta.node.p2p;

import java.security.SecureRandom;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.protocol.wire.Handshake;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Wanted;

/**
 * Creates this node's side of each handshake.
 *
 * @param keys the validator keys to prove
 */
public record HandshakeFactory(
    PeerSettings settings, NodeEnvironment environment, Admission admission, List<Signer> keys) {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Starts a handshake. {@code proven} is the node key that the peer authenticated with in TLS. */
  Handshake createHandshake(ConnectionOrigin origin, PublicKey proven) {
    Wanted wanted = origin.wanted(environment.pins());
    return new Handshake(
        origin.side(),
        new Hello(
            Hello.OLDEST_PROTOCOL,
            Hello.NEWEST_PROTOCOL,
            wanted,
            randomNonce(),
            settings.nodeKey(),
            settings.advertised(),
            admission.activationHeight(wanted),
            settings.software()),
        settings.nodeKeys(),
        proven,
        environment.verifier(),
        admission);
  }

  private static Bytes randomNonce() {
    byte[] nonce = new byte[Hello.NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    return Bytes.of(nonce);
  }
}

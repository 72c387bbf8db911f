package org.alphadelta.node.p2p;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.PeerMessage.KeyProof;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * Proves this validator's keys on one connection. The handshake's proof waits briefly for them, so
 * that the peer gives the connection a member's slot. Keys that are signed later, because the
 * signer was away or the key is new, follow on the open connection.
 */
final class KeyProver {
  /**
   * How long the handshake waits for the signer. Both waits fit into a handshake's grace period.
   */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The callbacks through which the prover acts on its connection. */
  interface Connection {
    void send(WireMessage message);

    /** Schedules a call of {@link #onTimer}, in place of an earlier one. */
    void scheduleTimer(Duration after);

    /** Is called on another thread, and must cause a call of {@link KeyProver#onSigned}. */
    void onKeysSigned(KeySigning.Signed<KeyProof> signed);
  }

  private final KeySigning signing;
  private final Connection connection;
  private final Set<PublicKey> proven = new HashSet<>();
  private final List<KeyProof> unsent = new ArrayList<>();
  private List<Signer> wanted;
  private Optional<Function<Signer, KeyProof>> prove = Optional.empty();
  private Optional<HandshakeMessage.Proof> held = Optional.empty();
  private boolean asking;
  private boolean established;
  private volatile boolean open = true;

  KeyProver(List<Signer> keys, KeySigning signing, Connection connection) {
    this.wanted = keys;
    this.signing = signing;
    this.connection = connection;
  }

  /** Sends the handshake's proof once the validator keys have signed, or have failed to. */
  void startProving(HandshakeMessage.Proof ofNode, Function<Signer, KeyProof> proveKey) {
    held = Optional.of(ofNode);
    prove = Optional.of(proveKey);
    requestSignatures();
    if (asking) {
      connection.scheduleTimer(PATIENCE);
    } else {
      sendPendingProofs();
    }
  }

  void onEstablished() {
    established = true;
    sendPendingProofs();
  }

  /** Replaces the keys to prove. The peer may forget the others, so they count as unproven. */
  void setKeysToProve(List<Signer> keys) {
    wanted = keys;
    proven.retainAll(keys.stream().map(Signer::publicKey).toList());
    requestSignatures();
  }

  void onSigned(KeySigning.Signed<KeyProof> signed) {
    asking = false;
    signed.results().forEach(proof -> proven.add(proof.key()));
    unsent.addAll(signed.results());
    sendPendingProofs();
    signed.retry().ifPresentOrElse(connection::scheduleTimer, this::requestSignatures);
  }

  void onTimer() {
    sendPendingProofs();
    requestSignatures();
  }

  void close() {
    open = false;
  }

  private void requestSignatures() {
    if (asking || prove.isEmpty() || !open) {
      return;
    }
    Function<Signer, KeyProof> proveKey = prove.get();
    List<Supplier<KeyProof>> tasks =
        wanted.stream()
            .filter(key -> !proven.contains(key.publicKey()))
            .<Supplier<KeyProof>>map(key -> () -> proveKey.apply(key))
            .toList();
    asking = !tasks.isEmpty();
    if (asking) {
      signing.signInBackground(tasks, () -> open, connection::onKeysSigned);
    }
  }

  private void sendPendingProofs() {
    if (held.isPresent()) {
      connection.send(new HandshakeMessage.Proof(held.get().node(), unsent, held.get().replaces()));
      held = Optional.empty();
      unsent.clear();
    } else if (established) {
      unsent.forEach(connection::send);
      unsent.clear();
    }
  }
}

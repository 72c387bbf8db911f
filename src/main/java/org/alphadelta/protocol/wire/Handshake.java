package org.alphadelta.protocol.wire;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.UnsafeState;

/**
 * One side of a connection's handshake, as a pure function of state and message. The caller
 * enforces the timeout. These are the legal transitions:
 *
 * <ul>
 *   <li>Dialer: AwaitsHello to DialerAwaitsProof on a valid hello, then to DialerAwaitsWelcome on a
 *       valid proof, then to Established on a welcome.
 *   <li>Listener: AwaitsHello to ListenerAwaitsProof on an admitted hello, then to Established on a
 *       valid proof.
 *   <li>Any state to Failed on a refusal, a failed check or an unexpected message.
 * </ul>
 *
 * <pre>
 *   dialer                                   listener
 *   Hello                 ──────────────▶    protocol, keys, admission
 *                         ◀──────────────    Hello, Proof        (or Refusal: one round trip)
 *   network, protocol, keys, proof
 *   Proof                 ──────────────▶    proof
 *                         ◀──────────────    Welcome             Established
 *   scope                                    (or Refusal)
 *   Established
 * </pre>
 *
 * <p>The proof that a step sends has only the node key's signature. A validator key may be in
 * another process, so the caller adds the results of {@link #proveValidatorKey}.
 *
 * @param hello this node's hello, with a nonce that was never used before
 * @param tlsPeer the key that the peer has proven in TLS
 */
public record Handshake(
    Side side,
    Hello hello,
    Signer nodeKey,
    PublicKey tlsPeer,
    SignatureVerifier verifier,
    Admission admission) {
  public Handshake {
    if (!hello.nodeKey().equals(nodeKey.publicKey())) {
      throw new UnsafeState("this node's hello does not match its node key: " + hello);
    }
  }

  /** Starts the handshake. The dialer sends its hello, and the listener waits for it. */
  public HandshakeStep begin() {
    return new HandshakeStep.Continue(
        new HandshakeState.AwaitsHello(),
        switch (side) {
          case DIALER -> List.of(hello);
          case LISTENER -> List.of();
        });
  }

  /** Handles a message received in the given state. */
  public HandshakeStep onMessage(HandshakeState state, HandshakeMessage message) {
    if (message instanceof HandshakeMessage.Refusal refusal) {
      return new HandshakeStep.Failed(new HandshakeRejection.RefusedByPeer(refusal), List.of());
    }
    return switch (state) {
      case HandshakeState.AwaitsHello awaiting when message instanceof Hello peer -> onHello(peer);
      case HandshakeState.DialerAwaitsProof awaiting
          when message instanceof HandshakeMessage.Proof proof ->
          onProof(awaiting.listener(), proof);
      case HandshakeState.ListenerAwaitsProof awaiting
          when message instanceof HandshakeMessage.Proof proof ->
          onProof(awaiting, proof);
      case HandshakeState.DialerAwaitsWelcome awaiting
          when message instanceof HandshakeMessage.Welcome welcome ->
          onWelcome(awaiting, welcome.scope());
      case HandshakeState.AwaitsHello awaiting -> refuseUnexpected(state, message);
      case HandshakeState.DialerAwaitsProof awaiting -> refuseUnexpected(state, message);
      case HandshakeState.ListenerAwaitsProof awaiting -> refuseUnexpected(state, message);
      case HandshakeState.DialerAwaitsWelcome awaiting -> refuseUnexpected(state, message);
    };
  }

  /**
   * Proves a validator key to the peer that sent this hello, during or after the handshake. It
   * blocks and throws as the key's {@link Signer#sign} does.
   */
  public PeerMessage.KeyProof proveValidatorKey(Hello peer, Signer validatorKey) {
    Bytes message =
        Transcript.of(side, ownHelloFor(peer), peer).signingBytes(side, Transcript.Key.VALIDATOR);
    return new PeerMessage.KeyProof(validatorKey.publicKey(), validatorKey.sign(message));
  }

  /** Returns whether the peer that sent this hello has made the proof for this connection. */
  public boolean isValidProof(Hello peer, PeerMessage.KeyProof proof) {
    return isValidProof(peer, Transcript.Key.VALIDATOR, proof.key(), proof.signature());
  }

  private HandshakeStep onHello(Hello peer) {
    Optional<HandshakeRejection.Fault> fault = checkHello(peer);
    if (fault.isPresent()) {
      return refuse(fault.get());
    }
    return switch (side) {
      case DIALER ->
          new HandshakeStep.Continue(new HandshakeState.DialerAwaitsProof(peer), List.of());
      case LISTENER ->
          switch (admission.admit(peer)) {
            case Admission.Decision.Granted granted ->
                new HandshakeStep.Continue(
                    new HandshakeState.ListenerAwaitsProof(peer, granted.scope()),
                    List.of(ownHelloFor(peer), signNodeProof(peer)));
            case Admission.Decision.Refused refused ->
                new HandshakeStep.Failed(
                    new HandshakeRejection.NotAdmitted(refused.refusal()),
                    List.of(refused.refusal()));
          };
    };
  }

  /**
   * Returns the hello message that this node sends to the peer. If this node is the listener, its
   * hello names the same chains that the dialer asked for.
   */
  private Hello ownHelloFor(Hello peer) {
    return switch (side) {
      case DIALER -> hello;
      case LISTENER -> hello.toReply(peer.wanted(), admission.activationHeight(peer.wanted()));
    };
  }

  private HandshakeStep onProof(Hello listener, HandshakeMessage.Proof proof) {
    return checkProof(listener, proof)
        .map(this::refuse)
        .orElseGet(
            () ->
                new HandshakeStep.Continue(
                    new HandshakeState.DialerAwaitsWelcome(listener, validatorKeysOf(proof)),
                    List.of(signNodeProof(listener))));
  }

  private HandshakeStep onProof(
      HandshakeState.ListenerAwaitsProof state, HandshakeMessage.Proof proof) {
    return checkProof(state.dialer(), proof)
        .map(this::refuse)
        .orElseGet(
            () ->
                new HandshakeStep.Established(
                    buildResult(
                        state.dialer(),
                        validatorKeysOf(proof),
                        state.dialer().wanted(),
                        state.granted()),
                    List.of(new HandshakeMessage.Welcome(state.granted()))));
  }

  private HandshakeStep onWelcome(HandshakeState.DialerAwaitsWelcome state, Scope scope) {
    boolean known =
        switch (hello.wanted()) {
          case Wanted.Pair pair -> true;
          case Wanted.Unknown unknown -> false;
        };
    boolean fits =
        switch (scope) {
          case FULL, READ_ONLY -> known;
          case BOOTSTRAP -> !known;
        };
    return fits
        ? new HandshakeStep.Established(
            buildResult(state.listener(), state.validatorKeys(), hello.wanted(), scope), List.of())
        : refuse(HandshakeRejection.wrongScope(scope, hello.wanted()));
  }

  private HandshakeStep refuseUnexpected(HandshakeState state, HandshakeMessage message) {
    return refuse(HandshakeRejection.unexpectedMessage(message.frameKind(), state.expectedKind()));
  }

  private HandshakeResult buildResult(
      Hello peer, List<PublicKey> keys, Wanted wanted, Scope scope) {
    return new HandshakeResult(side, peer, keys, wanted, scope);
  }

  private Optional<HandshakeRejection.Fault> checkHello(Hello peer) {
    if (!peer.nodeKey().equals(tlsPeer)) {
      return Optional.of(HandshakeRejection.wrongNodeKey(peer.nodeKey(), tlsPeer));
    }
    if (peer.nodeKey().equals(hello.nodeKey())) {
      return Optional.of(HandshakeRejection.selfConnection(peer.nodeKey()));
    }
    if (side == Side.DIALER && peer.wanted().network() != hello.wanted().network()) {
      return Optional.of(
          HandshakeRejection.wrongNetwork(peer.wanted().network(), hello.wanted().network()));
    }
    if (peer.protocolMin() > hello.protocolMax() || hello.protocolMin() > peer.protocolMax()) {
      return Optional.of(
          HandshakeRejection.wrongProtocol(
              peer.protocolMin(), peer.protocolMax(), hello.protocolMin(), hello.protocolMax()));
    }
    return Optional.empty();
  }

  private Optional<HandshakeRejection.Fault> checkProof(Hello peer, HandshakeMessage.Proof proof) {
    if (!isValidProof(peer, Transcript.Key.NODE, peer.nodeKey(), proof.node())) {
      return Optional.of(HandshakeRejection.badProof("node"));
    }
    return proof.validators().stream().allMatch(key -> isValidProof(peer, key))
        ? Optional.empty()
        : Optional.of(HandshakeRejection.badProof("validator"));
  }

  private boolean isValidProof(
      Hello peer, Transcript.Key kind, PublicKey key, Signature signature) {
    Bytes message = Transcript.of(side, ownHelloFor(peer), peer).signingBytes(side.other(), kind);
    return verifier.verify(key, message, signature);
  }

  private HandshakeMessage.Proof signNodeProof(Hello peer) {
    Transcript transcript = Transcript.of(side, ownHelloFor(peer), peer);
    return new HandshakeMessage.Proof(
        nodeKey.sign(transcript.signingBytes(side, Transcript.Key.NODE)), List.of(), false);
  }

  private static List<PublicKey> validatorKeysOf(HandshakeMessage.Proof proof) {
    return proof.validators().stream().map(PeerMessage.KeyProof::key).distinct().toList();
  }

  private HandshakeStep refuse(HandshakeRejection.Fault fault) {
    return new HandshakeStep.Failed(
        fault,
        List.of(HandshakeMessage.Refusal.of(fault.refusal(), fault.found(), fault.expected())));
  }
}

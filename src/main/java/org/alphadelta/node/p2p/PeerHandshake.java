package org.alphadelta.node.p2p;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.socket.Silence;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.Handshake;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.HandshakeRejection;
import org.alphadelta.protocol.wire.HandshakeState;
import org.alphadelta.protocol.wire.HandshakeStep;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.RefusalCode;
import org.alphadelta.protocol.wire.Side;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;

/** Runs the handshake of one connection after TLS, and reports the result. */
final class PeerHandshake {
  private final Peer.Shared shared;
  private final ConnectionOrigin origin;
  private final RemotePeer other;
  private final ConnectionLog log;
  private final KeyProver prover;
  private final Consumer<WireMessage> send;
  private final Consumer<Duration> closeAfter;
  private Optional<Handshake> handshake = Optional.empty();
  private Optional<String> failure = Optional.empty();
  private Optional<ForeignChain> foreign = Optional.empty();
  private HandshakeState state = new HandshakeState.AwaitsHello();

  /** The connections when the handshake began. It is emptied at the end, to let closed ones go. */
  private List<PeerConnection> establishedAtStart = List.of();

  private long startMillis;
  private boolean prompt;
  private boolean unclaimed;
  private boolean replaces;

  PeerHandshake(
      Peer.Shared shared,
      RemotePeer other,
      KeyProver prover,
      Consumer<WireMessage> send,
      Consumer<Duration> closeAfter) {
    this.shared = shared;
    this.origin = other.origin();
    this.other = other;
    this.log = new ConnectionLog(other);
    this.prover = prover;
    this.send = send;
    this.closeAfter = closeAfter;
  }

  void onMessage(HandshakeMessage message) {
    if (message instanceof Hello) {
      // Three quarters of the limit for a pong, so that two similar paths do not take turns.
      long tickMillis = Silence.tickDuration(settings().silence()).toMillis();
      prompt = settings().ticks().millis() - startMillis < tickMillis * 3 / 2;
    } else if (message instanceof HandshakeMessage.Proof proof && origin.side() == Side.LISTENER) {
      replaces = proof.replaces();
      if (origin instanceof ConnectionOrigin.Listened
          && !state.peerHello().map(this::shouldAcceptDialer).orElse(true)) {
        closeAfter.accept(Duration.ZERO);
        return;
      }
    }
    handshake.ifPresent(h -> applyStep(h.onMessage(state, message)));
  }

  /** Starts the handshake with the peer at {@code remote}, which has proven this key in TLS. */
  void start(PublicKey key, Optional<SocketAddress> remote) {
    if (origin instanceof ConnectionOrigin.Dialed dialed && key.equals(settings().nodeKey())) {
      remote.ifPresent(
          at ->
              shared
                  .reports()
                  .accept(new PeerReport.ReachedItself(dialed.attempt().address(), at)));
      closeAfter.accept(Duration.ZERO);
      return;
    }
    if (hasTunnelReachedWrongNode(key, List.of())) {
      closeAfter.accept(Duration.ZERO);
      return;
    }
    Optional<PublicKey> expected = origin.expected();
    if (expected.isPresent() && !expected.get().equals(key)) {
      failure = Optional.of("it has node key " + key + ", expected " + expected.get());
      closeAfter.accept(Duration.ZERO);
      return;
    }
    Handshake begun = shared.handshakes().createHandshake(origin, key);
    handshake = Optional.of(begun);
    establishedAtStart = shared.established().get();
    startMillis = settings().ticks().millis();
    applyStep(begun.begin());
  }

  /**
   * Reports a key that the peer proves after the handshake. Returns false if the proof is invalid.
   */
  boolean tryAcceptKeyProof(PeerMessage.KeyProof proof) {
    boolean valid = handshake.orElseThrow().isValidProof(state.peerHello().orElseThrow(), proof);
    if (valid) {
      shared
          .reports()
          .accept(new PeerReport.KeyProven(other.connection().orElseThrow(), proof.key()));
    }
    return valid;
  }

  /** Reports a failed dial if the socket has closed before the handshake was complete. */
  void onSocketClosed(String reason) {
    if (other.connection().isEmpty() && origin instanceof ConnectionOrigin.Dialed dialed) {
      shared
          .reports()
          .accept(
              new PeerReport.DialFailed(
                  dialed.attempt().address(), failure.orElse(reason), foreign));
    }
  }

  private void applyStep(HandshakeStep step) {
    if (step instanceof HandshakeStep.Continue next) {
      state = next.state();
    }
    step.send().forEach(this::sendOrStartKeyProofs);
    switch (step) {
      case HandshakeStep.Continue next -> {}
      case HandshakeStep.Established done
          when hasTunnelReachedWrongNode(done.result().nodeKey(), done.result().validatorKeys()) ->
          closeAfter.accept(Duration.ZERO);
      case HandshakeStep.Established established -> {
        PeerConnection connection = other.createConnectionFromHandshake(established.result());
        establishedAtStart = List.of();
        connection.standing().setLinkChoice(unclaimed, replaces);
        shared.reports().accept(new PeerReport.Established(connection));
        prover.onEstablished();
      }
      case HandshakeStep.Failed failed -> onHandshakeFailed(failed.rejection());
    }
  }

  private boolean hasTunnelReachedWrongNode(PublicKey nodeKey, List<PublicKey> validatorKeys) {
    return origin instanceof ConnectionOrigin.Tunneled tunnel
        && tunnel
            .opened()
            .filter(own -> own.hasReachedWrongNode(nodeKey, validatorKeys))
            .isPresent();
  }

  private void sendOrStartKeyProofs(HandshakeMessage message) {
    if (message instanceof HandshakeMessage.Proof ofNode) {
      Handshake own = handshake.orElseThrow();
      Hello peer = state.peerHello().orElseThrow();
      if (origin.side() == Side.LISTENER || decideWhetherToConnect(peer, own.hello().wanted())) {
        prover.startProving(
            new HandshakeMessage.Proof(ofNode.node(), List.of(), replaces),
            key -> own.proveValidatorKey(peer, key));
      } else {
        closeAfter.accept(Duration.ZERO);
      }
    } else {
      send.accept(message);
    }
  }

  /** Decides whether this dialer completes the handshake, now that it knows who has answered. */
  private boolean decideWhetherToConnect(Hello peer, Wanted wanted) {
    if (!(origin instanceof ConnectionOrigin.Dialed dialed)) {
      return decideWhetherToUseNewLink(LinkChoice.Path.TUNNEL, peer.nodeKey(), wanted);
    }
    ListenAddress address = dialed.attempt().address();
    unclaimed =
        dialed.expected().isEmpty()
            && peer.listen().filter(List.of(address, dialed.source())::contains).isEmpty();
    if (unclaimed && !settings().peers().containsKey(dialed.source())) {
      shared.reports().accept(new PeerReport.Misled(dialed.source(), peer.nodeKey()));
      return false;
    }
    if (decideWhetherToUseNewLink(
        unclaimed ? LinkChoice.Path.UNCLAIMED : LinkChoice.Path.CLAIMED, peer.nodeKey(), wanted)) {
      return true;
    }
    failure =
        Optional.of(
            unclaimed
                ? "the node there does not claim that address, so this node keeps another path to it. If you trust the address, list it as NODE_KEY@host:port"
                : "it answers, but this node keeps another path to it for now");
    shared.reports().accept(new PeerReport.AlreadyConnected(address, peer.nodeKey()));
    return false;
  }

  private boolean decideWhetherToUseNewLink(LinkChoice.Path path, PublicKey node, Wanted wanted) {
    LinkChoice choice =
        findExistingConnection(node, wanted)
            .map(older -> LinkChoice.of(older, path, prompt))
            .orElse(LinkChoice.CONNECT);
    replaces = choice == LinkChoice.REPLACE;
    return choice != LinkChoice.KEEP;
  }

  private boolean shouldAcceptDialer(Hello dialer) {
    return findExistingConnection(dialer.nodeKey(), dialer.wanted())
        .map(older -> LinkChoice.shouldListenerAccept(older, !establishedAtStart.contains(older)))
        .orElse(true);
  }

  private Optional<PeerConnection> findExistingConnection(PublicKey node, Wanted wanted) {
    return shared.established().get().stream()
        .filter(c -> c.nodeKey().equals(node) && c.pair().isPresent() && c.wanted().equals(wanted))
        .findFirst();
  }

  private PeerSettings settings() {
    return shared.handshakes().settings();
  }

  private void onHandshakeFailed(HandshakeRejection rejection) {
    failure = Optional.of("the handshake failed: " + rejection.sentence());
    if (rejection instanceof HandshakeRejection.RefusedByPeer(var refusal)
        && origin instanceof ConnectionOrigin.Dialed dialed) {
      foreign = ForeignChain.of(refusal, dialed.attempt().wanted());
    }
    log.logHandshakeFailure(rejection);
    if (rejection instanceof HandshakeRejection.RefusedByPeer byPeer
        && byPeer.refusal().code() == RefusalCode.WRONG_GENESIS) {
      if (origin.side() == Side.DIALER) { // only a listener has a reason to send certificates
        shared.reports().accept(new PeerReport.RefusedWith(byPeer.refusal().certificates()));
      }
      if (origin instanceof ConnectionOrigin.Dialed dialed
          && settings().sentries().sentries().contains(handshake.orElseThrow().tlsPeer())) {
        shared
            .reports()
            .accept(
                new PeerReport.SentryElsewhere(
                    dialed.attempt().address(), byPeer.refusal().held()));
      }
      if (origin instanceof ConnectionOrigin.Dialed dialed
          && isOfLaterNetwork(byPeer.refusal().held(), dialed.attempt().wanted())) {
        shared.reports().accept(new PeerReport.MovedToLaterNetwork(dialed.attempt().address()));
      }
    }
    closeAfter.accept(Peer.GOODBYE_TIME);
  }

  private static boolean isOfLaterNetwork(Optional<GenesisPairId> held, Wanted wanted) {
    return held.filter(pair -> pair.network() != wanted.network())
        .flatMap(pair -> wanted.pairId().map(pair::isLaterThan))
        .orElse(false);
  }
}

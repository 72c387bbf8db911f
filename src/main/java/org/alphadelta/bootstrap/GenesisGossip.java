package org.alphadelta.bootstrap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.DoubleAttestations;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;

/** Gossips attestations for the {@link GenesisStore}, and sends its requests for certificates. */
final class GenesisGossip {
  /** The number of ticks between two requests for attestations that are still needed. */
  static final int REPEAT_TICKS = 5_000 / ParameterRequests.TICK_MILLIS;

  private final Set<PeerConnection> connections;

  /** The committee of each running pair whose validators have changed. An upgrade adds a pair. */
  private final Map<GenesisPairId, Committee> committees = new HashMap<>();

  private final AttestationPool pool;

  private long ticks;

  /** {@code connections} is a live view of the connected peers. */
  GenesisGossip(AttestationPool pool, Set<PeerConnection> connections) {
    this.pool = pool;
    this.connections = connections;
  }

  void opened(PeerConnection connection) {

    pool.ids().forEach(id -> askAttestations(connection, id));
    askSuccessor(connection);
  }

  /**
   * Advances time by one tick of {@link ParameterRequests}. An attestation is gossiped only once,
   * and a validator that has too few cannot vote Yes, so it keeps asking.
   */
  void tick() {
    if (++ticks % REPEAT_TICKS != 0) {
      return;
    }
    for (GenesisPairId id : pool.ids()) {
      if (pool.served(id, List.of()).orElseThrow().attestationsNeeded() > 0) {
        connections.stream()
            .filter(of -> !of.inbound() || of.peerClass() != PeerClass.UNTRUSTED)
            .forEach(of -> askAttestations(of, id));
      }
    }
  }

  /** Gossips both halves of each double attestation that is new. */
  void publish(DoubleAttestations evidence) {
    for (DoubleAttestation found : pool.contradicted(evidence)) {
      passOn(found.first(), Optional.empty());
      passOn(found.second(), Optional.empty());
    }
  }

  void hold(GenesisPair pair, List<SignedAttestation> attestations) {
    pool.hold(pair, attestations).forEach(attestation -> passOn(attestation, Optional.empty()));
    connections.forEach(connection -> askAttestations(connection, pair.id()));
  }

  void checked(CheckedAttestations checked) {
    PeerConnection from = checked.from();
    for (SignedAttestation attestation : checked.result().valid()) {
      if (pool.keep(attestation)) {
        passOn(attestation, Optional.of(from));
      }
    }
    if (checked.result().forged().isPresent()) {
      from.close(GoodbyeReason.MISBEHAVED, "an attestation has an invalid signature");
    }
    checked.message().done();
  }

  void changed(GenesisPairId pair, Committee committee) {
    committees.put(pair, committee);
  }

  /** Asks for the certificate, and for the attestations with which this node could build it. */
  void findSuccessor(GenesisPair source) {
    GenesisPairId id = source.id();
    Committee members = committees.getOrDefault(id, source.committee());
    connections.stream()
        .filter(of -> !of.inbound() || of.keyIn(members).isPresent())
        .forEach(
            of -> {
              askAttestations(of, id);
              of.send(new GenesisMessage.CertificatesRequest(id.network(), id.generation()));
            });
  }

  /**
   * Asks a peer for the certificate of any upgrade that has replaced the chain pair that this
   * connection is for. Only members and peers that this node dialed are asked. Otherwise anyone
   * could connect and make this node verify certificates at will.
   */
  private void askSuccessor(PeerConnection of) {
    of.pair()
        .filter(pair -> !of.inbound() || members(pair).flatMap(of::keyIn).isPresent())
        .map(pair -> new GenesisMessage.CertificatesRequest(pair.network(), pair.generation()))
        .ifPresent(of::send);
  }

  private Optional<Committee> members(GenesisPairId pair) {
    return Optional.ofNullable(committees.get(pair))
        .or(() -> pool.ofAlpha(pair.alpha()).map(GenesisPair::committee));
  }

  private static void askAttestations(PeerConnection of, GenesisPairId id) {
    of.send(new GenesisMessage.AttestationsRequest(id.network(), id.generation()));
  }

  private void passOn(SignedAttestation attestation, Optional<PeerConnection> from) {
    PeerMessage gossip = new GenesisMessage.Attestations(List.of(attestation));
    connections.stream()
        .filter(s -> from.isEmpty() || !from.get().equals(s))
        .forEach(s -> s.send(gossip));
  }
}

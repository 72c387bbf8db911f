package org.alphadelta.node.bootstrap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;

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

  void onPeerConnected(PeerConnection connection) {

    pool.pairIds().forEach(id -> requestAttestations(connection, id));
    requestCertificatesIfTrusted(connection);
  }

  /**
   * Advances time by one tick of {@link ParameterRequests}. An attestation is gossiped only once,
   * and a validator that has too few cannot vote Yes, so it keeps asking.
   */
  void tick() {
    if (++ticks % REPEAT_TICKS != 0) {
      return;
    }
    for (GenesisPairId id : pool.pairIds()) {
      if (pool.findServedGenesis(id, List.of()).orElseThrow().countMissingAttestations() > 0) {
        connections.stream()
            .filter(of -> !of.inbound() || of.peerClass() != PeerClass.UNTRUSTED)
            .forEach(of -> requestAttestations(of, id));
      }
    }
  }

  /** Gossips both halves of each double attestation that is new. */
  void gossipNewEvidence(DoubleAttestations evidence) {
    for (DoubleAttestation found : pool.replaceEvidenceAndReturnNew(evidence)) {
      gossipAttestation(found.first(), Optional.empty());
      gossipAttestation(found.second(), Optional.empty());
    }
  }

  void storeAndGossip(GenesisPair pair, List<SignedAttestation> attestations) {
    pool.storePair(pair, attestations)
        .forEach(attestation -> gossipAttestation(attestation, Optional.empty()));
    connections.forEach(connection -> requestAttestations(connection, pair.id()));
  }

  void onAttestationsChecked(CheckedAttestations checked) {
    PeerConnection from = checked.sender();
    for (SignedAttestation attestation : checked.result().valid()) {
      if (pool.tryStore(attestation)) {
        gossipAttestation(attestation, Optional.of(from));
      }
    }
    if (checked.result().forged().isPresent()) {
      from.close(GoodbyeReason.MISBEHAVED, "an attestation has an invalid signature");
    }
    checked.message().acknowledge();
  }

  void onCommitteeChanged(GenesisPairId pair, Committee committee) {
    committees.put(pair, committee);
  }

  /** Asks for the certificate, and for the attestations with which this node could build it. */
  void requestUpgradeProof(GenesisPair source) {
    GenesisPairId id = source.id();
    Committee members = committees.getOrDefault(id, source.committee());
    connections.stream()
        .filter(of -> !of.inbound() || of.keyIn(members).isPresent())
        .forEach(
            of -> {
              requestAttestations(of, id);
              of.send(new GenesisMessage.CertificatesRequest(id.network(), id.generation()));
            });
  }

  /**
   * Asks a peer for the certificate of any upgrade that has replaced the chain pair that this
   * connection is for. Only members and peers that this node dialed are asked. Otherwise anyone
   * could connect and make this node verify certificates at will.
   */
  private void requestCertificatesIfTrusted(PeerConnection of) {
    of.pair()
        .filter(pair -> !of.inbound() || findCommittee(pair).flatMap(of::keyIn).isPresent())
        .map(pair -> new GenesisMessage.CertificatesRequest(pair.network(), pair.generation()))
        .ifPresent(of::send);
  }

  private Optional<Committee> findCommittee(GenesisPairId pair) {
    return Optional.ofNullable(committees.get(pair))
        .or(() -> pool.findPairByAlphaHash(pair.alpha()).map(GenesisPair::committee));
  }

  private static void requestAttestations(PeerConnection of, GenesisPairId id) {
    of.send(new GenesisMessage.AttestationsRequest(id.network(), id.generation()));
  }

  private void gossipAttestation(SignedAttestation attestation, Optional<PeerConnection> from) {
    PeerMessage gossip = new GenesisMessage.Attestations(List.of(attestation));
    connections.stream()
        .filter(s -> from.isEmpty() || !from.get().equals(s))
        .forEach(s -> s.send(gossip));
  }
}

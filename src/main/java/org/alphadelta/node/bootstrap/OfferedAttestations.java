package org.alphadelta.node.bootstrap;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.AttestationTally.Result.Agreed;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;

/**
 * Polls peers for the attestations of one generation, and counts them in bounded memory. A
 * founder's old key can sign any number of them. Each connection therefore has its own quota, so
 * that a flood cannot displace the attestations from an honest peer. The first valid attestations
 * of each governor also outlast their connection.
 */
final class OfferedAttestations {
  /** An honest peer offers a governor's true attestation, and at most two others as evidence. */
  static final int PER_GOVERNOR = 3;

  /** Peers gossip each new attestation, so asking again only makes up for lost messages. */
  static final int ASK_TICKS = 2_000 / ParameterRequests.TICK_MILLIS;

  /** Attestations that the pins rule out have a quota of their own. */
  private record Slot(PublicKey governor, boolean admitted) {}

  private final Pins pins;
  private final Poll poll;

  /** The attestations that each open connection has offered, whether verified yet or not. */
  private final Map<PeerConnection, SetMultimap<Slot, Attestation>> open = new LinkedHashMap<>();

  private final SetMultimap<Slot, Attestation> lasting = LinkedHashMultimap.create();

  /** The first two admitted pairs that have reached the threshold. A third would add nothing. */
  private final SequencedMap<GenesisPairId, Agreed> attested = new LinkedHashMap<>();

  private AttestationTally tally;

  OfferedAttestations(Pins pins) {
    this.pins = pins;
    this.tally = AttestationTally.of(pins);
    this.poll =
        new Poll(
            peer -> new GenesisMessage.AttestationsRequest(pins.network(), pins.generation()),
            ASK_TICKS,
            ASK_TICKS);
  }

  Pins pins() {
    return pins;
  }

  AttestationTally tally() {
    return tally;
  }

  List<GenesisPairId> attestedPairs() {
    return List.copyOf(attested.keySet());
  }

  /** Returns the outcome so far. A pair stays attested when its connections close. */
  AttestationTally.Result result() {
    return switch (attested.size()) {
      case 0 -> tally.result();
      case 1 -> attested.sequencedValues().getFirst();
      default -> new AttestationTally.Result.Disputed(attestedPairs());
    };
  }

  /** Returns whether a peer has relayed an attestation of a pair, and so probably has its files. */
  boolean hasOffered(PeerConnection peer, GenesisPairId pair) {
    return attestationsChargedTo(peer).values().stream().anyMatch(one -> one.pair().equals(pair));
  }

  void requestAttestations(PeerConnection peer) {
    open.putIfAbsent(peer, LinkedHashMultimap.create());
    poll.sendRequest(peer);
  }

  void tick() {
    poll.tick(open.keySet());
  }

  void onPeerDisconnected(PeerConnection connection) {
    poll.onPeerDisconnected(connection);
    SetMultimap<Slot, Attestation> share = open.remove(connection);
    if (share != null && !share.isEmpty()) {
      Set<Attestation> wanted = new HashSet<>(lasting.values());
      open.values().forEach(other -> wanted.addAll(other.values()));
      tally = tally.withOnly(wanted);
    }
  }

  /** Notes an offer, and returns whether it is new, within the quota and so worth verifying. */
  boolean tryAdmitForVerification(PeerConnection from, SignedAttestation signed) {
    return tryChargeQuota(attestationsChargedTo(from), signed.attestation())
        && tally.isWorthVerifying(signed);
  }

  /** Verifies and counts an attestation. Returns empty if it is irrelevant or beyond the quota. */
  Optional<AttestationTally.Added> verifyAndTally(
      PeerConnection from, SignedAttestation signed, SignatureVerifier verifier) {
    if (!tryChargeQuota(attestationsChargedTo(from), signed.attestation())) {
      return Optional.empty();
    }
    AttestationTally.Added added = tally.verifyAndAdd(signed, verifier);
    if (added.rejection().isEmpty()) {
      tally = added.tally();
      tryChargeQuota(lasting, signed.attestation());
      for (Agreed agreed : tally.agreedPairs()) {
        if (attested.size() < 2) {
          attested.put(agreed.pair(), agreed);
        }
      }
    }
    return Optional.of(added);
  }

  /** Charges an attestation to a quota. Returns false if it is irrelevant or there is no room. */
  private boolean tryChargeQuota(SetMultimap<Slot, Attestation> share, Attestation offered) {
    if (!pins.matchesGeneration(offered.pair()) || !pins.governors().contains(offered.governor())) {
      return false;
    }
    Set<Attestation> known =
        share.get(new Slot(offered.governor(), pins.isCompatibleWithPinnedGenesis(offered.pair())));
    return known.contains(offered) || (known.size() < PER_GOVERNOR && known.add(offered));
  }

  /**
   * Returns the quota to charge. For a closed connection it is a copy, which a forgery cannot use
   * up.
   */
  private SetMultimap<Slot, Attestation> attestationsChargedTo(PeerConnection from) {
    return Objects.requireNonNullElseGet(open.get(from), () -> LinkedHashMultimap.create(lasting));
  }
}

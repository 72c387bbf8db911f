package org.alphadelta.actor.genesis;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multisets;
import com.google.common.collect.SetMultimap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;

/**
 * Counts the attestations that peers offer for one generation, in bounded memory. A founder's old
 * key can sign any number of them. Each connection therefore has its own quota, so that a flood
 * cannot displace the attestations from an honest peer. The first valid attestations of each
 * governor also outlast their connection.
 */
final class OfferedAttestations {
  /** An honest peer offers a governor's true attestation, and at most two others as evidence. */
  static final int PER_GOVERNOR = 3;

  /** The most chunks of a pair whose parameter files adn can have written. */
  private static final int USUAL_CHUNKS =
      2 * (GenesisParameters.MAX_FILE_BYTES / Manifest.CHUNK_BYTES + 1);

  /** All connections share room for this many longer attestations, of up to 130 KB each. */
  static final int MAX_OVERSIZED = 32;

  /** Attestations that the pins rule out have a quota of their own. */
  private record Slot(PublicKey governor, boolean admitted) {}

  private final Pins pins;

  /** The subjects that each open connection has offered, whether verified yet or not. */
  private final Map<PeerConnection, SetMultimap<Slot, Hash>> open = new LinkedHashMap<>();

  private final SetMultimap<Slot, Hash> lasting = LinkedHashMultimap.create();
  private final Set<GenesisPairId> attested = new LinkedHashSet<>();
  private AttestationTally tally;

  OfferedAttestations(Pins pins) {
    this.pins = pins;
    this.tally = AttestationTally.of(pins);
  }

  Pins pins() {
    return pins;
  }

  AttestationTally tally() {
    return tally;
  }

  /** Returns the first two admitted pairs that have reached the threshold. */
  List<GenesisPairId> attested() {
    return List.copyOf(attested);
  }

  void opened(PeerConnection connection) {
    open.putIfAbsent(connection, LinkedHashMultimap.create());
  }

  void closed(PeerConnection connection) {
    SetMultimap<Slot, Hash> share = open.remove(connection);
    if (share == null || share.isEmpty()) {
      return;
    }
    SetMultimap<PublicKey, Hash> wanted = LinkedHashMultimap.create();
    Stream.concat(Stream.of(lasting), open.values().stream())
        .forEach(other -> other.forEach((slot, subject) -> wanted.put(slot.governor(), subject)));
    tally = tally.retaining((subject, governor) -> wanted.containsEntry(governor, subject));
  }

  /** Notes an offer, and returns whether it is new, within the quota and so worth verifying. */
  boolean offer(PeerConnection from, SignedAttestation signed) {
    return charge(share(from), signed.attestation()) && tally.isNews(signed);
  }

  /** Verifies and counts an attestation. Returns empty if it is irrelevant or beyond the quota. */
  Optional<AttestationTally.Added> count(
      PeerConnection from, SignedAttestation signed, SignatureVerifier verifier) {
    if (!charge(share(from), signed.attestation()) || !hasRoomFor(signed)) {
      return Optional.empty();
    }
    AttestationTally.Added added = tally.with(signed, verifier);
    if (added.rejection().isEmpty()) {
      tally = added.tally();
      charge(lasting, signed.attestation());
      for (AttestationTally.Result.Agreed agreed : tally.agreed().values()) {
        if (attested.size() < 2) {
          attested.add(agreed.pair());
        }
      }
    }
    return Optional.of(added);
  }

  private boolean hasRoomFor(SignedAttestation signed) {
    return !isOversized(signed)
        || tally.counted().stream().filter(OfferedAttestations::isOversized).count()
            < MAX_OVERSIZED;
  }

  private static boolean isOversized(SignedAttestation signed) {
    return signed.attestation().alpha().chunks().size()
            + signed.attestation().delta().chunks().size()
        > USUAL_CHUNKS;
  }

  /** Charges an attestation to a quota. Returns false if it is irrelevant or there is no room. */
  private boolean charge(SetMultimap<Slot, Hash> share, Attestation offered) {
    if (!pins.areOf(offered.pair()) || !pins.governors().contains(offered.governor())) {
      return false;
    }
    Set<Hash> subjects = share.get(new Slot(offered.governor(), pins.admits(offered.pair())));
    Hash subject = offered.subject();
    return subjects.contains(subject) || (subjects.size() < PER_GOVERNOR && subjects.add(subject));
  }

  /**
   * Returns the quota to charge. For a closed connection it is a copy, which a forgery cannot use
   * up.
   */
  private SetMultimap<Slot, Hash> share(PeerConnection from) {
    return Objects.requireNonNullElseGet(open.get(from), () -> LinkedHashMultimap.create(lasting));
  }

  /** Returns the subjects of the attestations that a connection has offered. */
  Set<Hash> subjects(PeerConnection from) {
    return Set.copyOf(open.getOrDefault(from, ImmutableSetMultimap.of()).values());
  }

  /** Returns a connection's subjects, first those for which it has offered the most governors. */
  Stream<Hash> mostAttested(PeerConnection from) {
    ImmutableMultiset<Hash> subjects =
        ImmutableMultiset.copyOf(open.getOrDefault(from, ImmutableSetMultimap.of()).values());
    return Multisets.copyHighestCountFirst(subjects).elementSet().stream();
  }
}

package org.alphadelta.actor.genesis;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.DoubleAttestations;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.store.genesis.AttestationFile;
import org.alphadelta.store.genesis.StoredGenesis;

/**
 * Holds the genesis pairs (Alpha and Delta genesis blocks) that this node serves to peers, and
 * persists their attestations. It stores at most one valid attestation from each governor of a
 * genesis pair.
 *
 * <p>If a governor attests a different genesis or other chunk hashes for the same network and
 * generation, that attestation is kept in memory, so that double attestations can be detected. It
 * never takes the place of the true one.
 */
final class AttestationPool {
  private record Held(
      GenesisPair pair,
      StoredGenesis stored,
      SortedMap<PublicKey, SignedAttestation> attestations) {
    boolean isNamedBy(Attestation attested) {
      return attested.pair().equals(pair.id())
          && attested.alpha().equals(stored.manifest(ChainKind.ALPHA))
          && attested.delta().equals(stored.manifest(ChainKind.DELTA));
    }

    boolean governs(PublicKey key) {
      return pair.committee().role(key).equals(Optional.of(Role.GOVERNOR));
    }
  }

  private final NodeEnvironment environment;
  private final Map<GenesisPairId, Held> pairs = new LinkedHashMap<>();
  private final Map<GenesisPairId, SortedMap<PublicKey, SignedAttestation>> elsewhere =
      new LinkedHashMap<>();
  private DoubleAttestations contradictions = DoubleAttestations.NONE;

  AttestationPool(NodeEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Starts serving a genesis pair to peers, or adds attestations to a genesis pair that is already
   * served. Returns the attestations that were not in memory before: first those loaded from disk,
   * then those from {@code attestations}.
   */
  List<SignedAttestation> hold(GenesisPair pair, List<SignedAttestation> attestations) {
    GenesisPairId id = pair.id();
    Held held =
        pairs.computeIfAbsent(
            id,
            key ->
                new Held(
                    pair,
                    StoredGenesis.open(environment.disk(), environment.home(), id),
                    new TreeMap<>()));
    List<SignedAttestation> stored = file(id).read();
    List<SignedAttestation> kept =
        Stream.concat(stored.stream(), attestations.stream())
            .filter(one -> one.attestation().pair().equals(id) && add(one))
            .toList();
    // Write only if necessary, so that a restart leaves the files of a retired pair unchanged.
    if (!Set.copyOf(stored).equals(Set.copyOf(held.attestations().values()))
        || (!kept.isEmpty() && file(id).damage(environment.verifier()).isPresent())) {
      write(id);
    }
    return kept;
  }

  /**
   * Returns whether a received attestation is worth verifying. It must be new to this node. This
   * node must also serve a genesis for the same network and generation that lists the signer as a
   * governor.
   */
  boolean isNew(SignedAttestation attestation) {
    Attestation attested = attestation.attestation();
    return pairs.values().stream()
        .filter(held -> DoubleAttestation.sameSlot(held.pair().id(), attested.pair()))
        .filter(held -> held.governs(attested.governor()))
        .filter(held -> held.isNamedBy(attested) || !contradictions.accuse(attested))
        .anyMatch(
            held ->
                seen(held, attested.governor())
                    .noneMatch(one -> one.attestation().equals(attested)));
  }

  /** Stores an attestation. Returns false if it is invalid, irrelevant or already known. */
  boolean keep(SignedAttestation attestation) {
    boolean added = add(attestation);
    if (added) {
      write(attestation.attestation().pair());
    }
    return added;
  }

  private void write(GenesisPairId id) {
    file(id).replace(List.copyOf(Objects.requireNonNull(pairs.get(id)).attestations().values()));
  }

  private boolean add(SignedAttestation attestation) {
    GenesisPairId id = attestation.attestation().pair();
    Held held = pairs.get(id);
    PublicKey governor = attestation.attestation().governor();
    if (held == null
        || held.attestations().containsKey(governor)
        || !held.governs(governor)
        || !held.isNamedBy(attestation.attestation())
        || !attestation.verify(environment.verifier())) {
      return false;
    }
    held.attestations().put(governor, attestation);

    return true;
  }

  /**
   * Returns the evidence if this attestation conflicts with an earlier attestation by the same
   * governor. Returns empty if there is already evidence against that governor.
   */
  Optional<DoubleAttestation> contradiction(SignedAttestation attestation) {
    Attestation attested = attestation.attestation();
    if (contradictions.accuse(attested)) {
      return Optional.empty();
    }
    for (Held held : pairs.values()) {
      GenesisPairId id = held.pair().id();
      if (DoubleAttestation.sameSlot(id, attested.pair()) && held.governs(attested.governor())) {
        for (SignedAttestation before : seen(held, attested.governor()).toList()) {
          if (!before.attestation().equals(attested)
              && attestation.verify(environment.verifier())) {
            return Optional.of(new DoubleAttestation(before, attestation));
          }
        }
        if (!held.isNamedBy(attested)
            && !elsewhere(id).containsKey(attested.governor())
            && attestation.verify(environment.verifier())) {
          elsewhere(id).put(attested.governor(), attestation);
        }
      }
    }
    return Optional.empty();
  }

  private SortedMap<PublicKey, SignedAttestation> elsewhere(GenesisPairId id) {
    return elsewhere.computeIfAbsent(id, key -> new TreeMap<>());
  }

  private Stream<SignedAttestation> seen(Held held, PublicKey governor) {
    return Stream.of(held.attestations(), elsewhere(held.pair().id()))
        .flatMap(known -> Stream.ofNullable(known.get(governor)));
  }

  /**
   * Replaces the known double attestations (proofs that a governor attested two different genesis
   * pairs), which are served to peers. Returns the double attestations that were not known before.
   */
  List<DoubleAttestation> contradicted(DoubleAttestations now) {
    List<DoubleAttestation> fresh =
        now.all().stream().filter(found -> !contradictions.all().contains(found)).toList();
    contradictions = now;
    return fresh;
  }

  Set<GenesisPairId> ids() {
    return pairs.keySet();
  }

  /** Returns the genesis pair whose Alpha genesis has this hash. */
  Optional<GenesisPair> ofAlpha(Hash genesis) {
    return pairs.values().stream()
        .map(Held::pair)
        .filter(p -> p.alpha().hash().equals(genesis))
        .findFirst();
  }

  /**
   * Returns the attestations to send to peers. If a governor has attested two different genesis
   * pairs, both attestations are included as evidence.
   */
  List<SignedAttestation> attestations() {
    Stream<SignedAttestation> kept =
        pairs.values().stream()
            .map(held -> held.attestations().values())
            .flatMap(Collection::stream);
    Stream<SignedAttestation> twice =
        contradictions.all().stream().flatMap(c -> Stream.of(c.first(), c.second()));
    return Stream.concat(kept, twice).distinct().toList();
  }

  /** Returns the files of the served genesis pairs. */
  Map<GenesisPairId, StoredGenesis> files() {
    Map<GenesisPairId, StoredGenesis> files = new LinkedHashMap<>();
    pairs.forEach((id, held) -> files.put(id, held.stored()));
    return files;
  }

  Optional<ServedGenesis> served(GenesisPairId id, List<UpgradeCertificate> certificates) {
    return Optional.ofNullable(pairs.get(id))
        .map(
            held ->
                new ServedGenesis(
                    held.pair(), List.copyOf(held.attestations().values()), certificates));
  }

  private AttestationFile file(GenesisPairId id) {
    return new AttestationFile(environment.disk(), environment.home(), id);
  }
}

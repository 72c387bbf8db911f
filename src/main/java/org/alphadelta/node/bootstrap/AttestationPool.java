package org.alphadelta.node.bootstrap;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.storage.genesis.AttestationFile;

/**
 * Holds the genesis pairs that this node serves to peers, and persists one valid attestation from
 * each of their governors.
 *
 * <p>If a governor attests another genesis for the same network and generation, that attestation is
 * kept in memory, so that double attestations can be detected. It never takes the place of the true
 * one.
 */
final class AttestationPool {
  /** {@code elsewhere} has each governor's first attestation of a rival pair. */
  private record Held(
      GenesisPair pair,
      SortedMap<PublicKey, SignedAttestation> attestations,
      Map<PublicKey, SignedAttestation> elsewhere) {
    boolean isGovernor(PublicKey key) {
      return pair.committee().role(key).equals(Optional.of(Role.GOVERNOR));
    }

    Stream<SignedAttestation> attestationsBy(PublicKey governor) {
      return Stream.of(attestations, elsewhere)
          .flatMap(known -> Stream.ofNullable(known.get(governor)));
    }
  }

  private final NodeEnvironment environment;
  private final Map<GenesisPairId, Held> pairs = new LinkedHashMap<>();

  private DoubleAttestations contradictions = DoubleAttestations.NONE;

  AttestationPool(NodeEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Starts serving a genesis pair to peers, or adds attestations to a genesis pair that is already
   * served. Returns the attestations that were not in memory before: first those loaded from disk,
   * then those from {@code attestations}.
   */
  List<SignedAttestation> storePair(GenesisPair pair, List<SignedAttestation> attestations) {
    GenesisPairId id = pair.id();
    Held held = pairs.computeIfAbsent(id, key -> new Held(pair, new TreeMap<>(), new HashMap<>()));
    List<SignedAttestation> stored = attestationFile(id).read();
    List<SignedAttestation> kept =
        Stream.concat(stored.stream(), attestations.stream())
            .filter(one -> one.attestation().pair().equals(id) && addIfValid(one))
            .toList();
    // Write only if necessary, so that a restart leaves the files of a retired pair unchanged.
    if (!Set.copyOf(stored).equals(Set.copyOf(held.attestations().values()))
        || (!kept.isEmpty()
            && attestationFile(id).findDamage(environment.verifier()).isPresent())) {
      writeAttestations(id);
    }
    return kept;
  }

  /** Returns whether a received attestation is relevant and unknown, and so worth verifying. */
  boolean isNew(SignedAttestation attestation) {
    Attestation attested = attestation.attestation();
    return (pairs.containsKey(attested.pair()) || !contradictions.hasEvidenceAgainst(attested))
        && findPairOfSameGeneration(attested).stream()
            .anyMatch(
                held ->
                    held.attestationsBy(attested.governor())
                        .noneMatch(one -> one.attestation().equals(attested)));
  }

  /**
   * Returns the held pair of an attestation's generation, if that lists its signer as a governor.
   */
  private Optional<Held> findPairOfSameGeneration(Attestation attested) {
    return pairs.entrySet().stream()
        .filter(one -> DoubleAttestation.isSameGeneration(one.getKey(), attested.pair()))
        .map(Map.Entry::getValue)
        .filter(held -> held.isGovernor(attested.governor()))
        .findFirst();
  }

  /** Stores an attestation. Returns false if it is invalid, irrelevant or already known. */
  boolean tryStore(SignedAttestation attestation) {
    boolean added = addIfValid(attestation);
    if (added) {
      writeAttestations(attestation.attestation().pair());
    }
    return added;
  }

  private void writeAttestations(GenesisPairId id) {
    attestationFile(id)
        .replace(List.copyOf(Objects.requireNonNull(pairs.get(id)).attestations().values()));
  }

  private boolean addIfValid(SignedAttestation attestation) {
    GenesisPairId id = attestation.attestation().pair();
    Held held = pairs.get(id);
    PublicKey governor = attestation.attestation().governor();
    if (held == null
        || held.attestations().containsKey(governor)
        || !held.isGovernor(governor)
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
  Optional<DoubleAttestation> recordAndFindDoubleAttestation(SignedAttestation attestation) {
    Attestation attested = attestation.attestation();
    Optional<Held> held =
        findPairOfSameGeneration(attested)
            .filter(any -> !contradictions.hasEvidenceAgainst(attested));
    if (held.isEmpty() || !attestation.verify(environment.verifier())) {
      return Optional.empty();
    }
    if (!pairs.containsKey(attested.pair())) {
      held.get().elsewhere().putIfAbsent(attested.governor(), attestation);
    }
    return held.get()
        .attestationsBy(attested.governor())
        .filter(before -> !before.attestation().equals(attested))
        .findFirst()
        .map(before -> new DoubleAttestation(before, attestation));
  }

  /** Replaces the double attestations that are served to peers, and returns the new ones. */
  List<DoubleAttestation> replaceEvidenceAndReturnNew(DoubleAttestations now) {
    List<DoubleAttestation> fresh =
        now.all().stream().filter(found -> !contradictions.all().contains(found)).toList();
    contradictions = now;
    return fresh;
  }

  Set<GenesisPairId> pairIds() {
    return pairs.keySet();
  }

  /** Returns the genesis pair whose Alpha genesis has this hash. */
  Optional<GenesisPair> findPairByAlphaHash(Hash genesis) {
    return pairs.values().stream()
        .map(Held::pair)
        .filter(p -> p.alpha().hash().equals(genesis))
        .findFirst();
  }

  /** Returns the attestations to send to peers: those of the held pairs, and then the evidence. */
  List<SignedAttestation> attestations() {
    Stream<SignedAttestation> kept =
        pairs.values().stream()
            .map(held -> held.attestations().values())
            .flatMap(Collection::stream);
    Stream<SignedAttestation> twice =
        contradictions.all().stream().flatMap(c -> Stream.of(c.first(), c.second()));
    return Stream.concat(kept, twice).distinct().toList();
  }

  Optional<ServedGenesis> findServedGenesis(
      GenesisPairId id, List<UpgradeCertificate> certificates) {
    return Optional.ofNullable(pairs.get(id))
        .map(
            held ->
                new ServedGenesis(
                    held.pair(), List.copyOf(held.attestations().values()), certificates));
  }

  private AttestationFile attestationFile(GenesisPairId id) {
    return new AttestationFile(environment.disk(), environment.home(), id);
  }
}

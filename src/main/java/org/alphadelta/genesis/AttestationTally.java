package org.alphadelta.genesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.CanonicalWriter;

/**
 * Counts the governors' signed statements (attestations) about a genesis, to decide whether 67 % of
 * the governors that the operator trusts agree. Each governor counts once. A governor that signs
 * two different attestations no longer counts. Immutable.
 */
public final class AttestationTally {
  private final Pins pins;
  private final SortedMap<PublicKey, SignedAttestation> first;
  private final SortedMap<PublicKey, DoubleAttestation> conflicts;

  private AttestationTally(
      Pins pins,
      SortedMap<PublicKey, SignedAttestation> first,
      SortedMap<PublicKey, DoubleAttestation> conflicts) {
    this.pins = pins;
    this.first = first;
    this.conflicts = conflicts;
  }

  public static AttestationTally of(Pins pins) {
    return new AttestationTally(pins, new TreeMap<>(), new TreeMap<>());
  }

  /**
   * Creates an empty count of genesis attestations. The governors in {@code known} have signed two
   * conflicting attestations and are excluded from the start.
   */
  public static AttestationTally of(Pins pins, List<DoubleAttestation> known) {
    SortedMap<PublicKey, SignedAttestation> first = new TreeMap<>();
    SortedMap<PublicKey, DoubleAttestation> conflicts = new TreeMap<>();
    for (DoubleAttestation one : known) {
      GenesisPairId pair = one.first().attestation().pair();
      if (pair.network() == pins.network()
          && pair.generation() == pins.generation()
          && pins.governors().contains(one.offender())) {
        first.put(one.offender(), one.first());
        conflicts.put(one.offender(), one);
      }
    }
    return new AttestationTally(pins, first, conflicts);
  }

  /**
   * The result of adding an attestation.
   *
   * @param tally the updated tally
   * @param rejection the reason why the attestation does not count, if any
   * @param evidence present if it conflicts with an earlier attestation of the same governor
   */
  public record Added(
      AttestationTally tally,
      Optional<Rejection> rejection,
      Optional<DoubleAttestation> evidence) {}

  /**
   * Whether enough trusted governors attest the same genesis: they do, they do not yet, or they no
   * longer can.
   */
  public sealed interface Result {
    /**
     * At least 67 % of the trusted governors attest the same Alpha and Delta genesis. The manifests
     * list the chunks in which the two genesis files are downloaded.
     */
    record Agreed(
        GenesisPairId pair, Manifest alpha, Manifest delta, List<SignedAttestation> attestations)
        implements Result {
      public Agreed {
        attestations = List.copyOf(attestations);
      }

      public Manifest manifest(ChainKind kind) {
        return switch (kind) {
          case ALPHA -> alpha;
          case DELTA -> delta;
        };
      }

      /** Returns the total size of the Alpha and Delta genesis files in bytes. */
      public long size() {
        return alpha.size() + delta.size();
      }
    }

    /**
     * No genesis is attested by enough governors yet. {@code have} is the number of attestations
     * for the most attested genesis, and {@code answers} lists every genesis attested so far.
     */
    @SuppressWarnings("JavaLangClash")
    record Short(long have, long needed, List<Answer> answers) implements Result {
      public Short {
        answers = List.copyOf(answers);
      }

      /**
       * Returns the number of attestations received and required, for display, such as "4 of 5
       * needed".
       */
      public String words() {
        return have + " of " + needed + " needed";
      }
    }

    /**
     * The governors disagree so much that no genesis can be attested by 67 % of them, even if all
     * governors that have not attested yet do so.
     */
    record Disputed(long have, long needed, List<Answer> answers) implements Result {
      public Disputed {
        answers = List.copyOf(answers);
      }
    }
  }

  /** A genesis that at least one governor attests, with the signed attestations for it. */
  public record Answer(
      GenesisPairId pair, Manifest alpha, Manifest delta, List<SignedAttestation> by) {
    public Answer {
      by = List.copyOf(by);
    }

    public List<PublicKey> governors() {
      return by.stream().map(a -> a.attestation().governor()).toList();
    }
  }

  /**
   * Returns whether an attestation could change the count and is therefore worth verifying. It must
   * be new and for the expected network and generation. Its governor must be trusted and must not
   * already be excluded for conflicting attestations.
   */
  public boolean isNews(SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    GenesisPairId pair = attestation.pair();
    SignedAttestation before = first.get(attestation.governor());
    return pins.governors().contains(attestation.governor())
        && pair.network() == pins.network()
        && pair.generation() == pins.generation()
        && !conflicts.containsKey(attestation.governor())
        && (before == null || !before.attestation().equals(attestation));
  }

  /**
   * Returns whether this attestation has been added and still counts. It no longer counts once its
   * governor has signed a conflicting attestation.
   */
  public boolean counts(SignedAttestation signed) {
    return !conflicts.containsKey(signed.attestation().governor())
        && signed.equals(first.get(signed.attestation().governor()));
  }

  /**
   * Verifies and adds an attestation. The governor is checked before the signature, so attestations
   * from unknown keys are cheap to reject.
   */
  public Added with(SignedAttestation signed, SignatureVerifier verifier) {
    Attestation attestation = signed.attestation();
    if (!pins.governors().contains(attestation.governor())) {
      return refused(GenesisRejections.notAGovernor(attestation.governor()));
    }
    GenesisPairId pair = attestation.pair();
    if (pair.network() != pins.network() || pair.generation() != pins.generation()) {
      return refused(
          GenesisRejections.wrongNetwork(
              pair.network(), pair.generation(), pins.network(), pins.generation()));
    }
    SignedAttestation before = first.get(attestation.governor());
    if (before != null && before.attestation().equals(attestation)) {
      return new Added(this, Optional.empty(), Optional.empty());
    }
    if (!signed.verify(verifier)) {
      return refused(GenesisRejections.badSignature(attestation.governor()));
    }
    if (before == null) {
      return new Added(
          new AttestationTally(pins, put(first, attestation.governor(), signed), conflicts),
          Optional.empty(),
          Optional.empty());
    }
    DoubleAttestation conflict = new DoubleAttestation(before, signed);
    SortedMap<PublicKey, DoubleAttestation> kept = new TreeMap<>(conflicts);
    kept.putIfAbsent(attestation.governor(), conflict);
    return new Added(
        new AttestationTally(pins, first, kept),
        Optional.of(GenesisRejections.conflicting(conflict)),
        Optional.of(conflict));
  }

  /** Returns this tally with the given attestations added. Invalid attestations are skipped. */
  public AttestationTally withAll(
      List<SignedAttestation> attestations, SignatureVerifier verifier) {
    expect(attestations, verifier);
    AttestationTally counting = this;
    for (SignedAttestation attestation : attestations) {
      counting = counting.with(attestation, verifier).tally();
    }
    return counting;
  }

  /**
   * Lets the verifier check the signatures of these genesis attestations as one batch. Call it
   * before adding them one by one, to make that faster. Attestations that cannot change the tally
   * are left out.
   */
  void expect(List<SignedAttestation> attestations, SignatureVerifier verifier) {
    verifier.expect(attestations.stream().filter(this::isNews).toList(), SignedAttestation::verify);
  }

  /**
   * Returns the evidence against each governor that signed two conflicting attestations and so no
   * longer counts.
   */
  public SortedMap<PublicKey, DoubleAttestation> conflicts() {
    return Collections.unmodifiableSortedMap(conflicts);
  }

  /** Returns the counted attestations, ordered by governor key, for storage and gossip. */
  public List<SignedAttestation> counted() {
    return first.entrySet().stream()
        .filter(e -> !conflicts.containsKey(e.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  public Result result() {
    List<Answer> answers = answers();
    long total = pins.governors().size();
    long have = 0;
    for (Answer answer : answers) {
      if (Quorum.governance(answer.by().size(), total)) {
        return new Result.Agreed(answer.pair(), answer.alpha(), answer.delta(), answer.by());
      }
      have = Math.max(have, answer.by().size());
    }
    long silent = total - first.size();
    return have + silent >= pins.needed()
        ? new Result.Short(have, pins.needed(), answers)
        : new Result.Disputed(have, pins.needed(), answers);
  }

  /**
   * Groups the counted attestations by the genesis that they attest (its hashes and chunk lists),
   * with the largest group first.
   */
  private List<Answer> answers() {
    SortedMap<Bytes, List<SignedAttestation>> groups = new TreeMap<>();
    for (SignedAttestation one : counted()) {
      groups.computeIfAbsent(answerBytes(one.attestation()), key -> new ArrayList<>()).add(one);
    }
    return groups.values().stream()
        .map(
            by -> {
              Attestation attestation = by.get(0).attestation();
              return new Answer(attestation.pair(), attestation.alpha(), attestation.delta(), by);
            })
        .sorted((a, b) -> Integer.compare(b.by().size(), a.by().size()))
        .toList();
  }

  private static Bytes answerBytes(Attestation attestation) {
    return new CanonicalWriter()
        .message(1, attestation.pair())
        .message(2, attestation.alpha())
        .message(3, attestation.delta())
        .toBytes();
  }

  private Added refused(Rejection rejection) {
    return new Added(this, Optional.of(rejection), Optional.empty());
  }

  private static <K, V> SortedMap<K, V> put(SortedMap<K, V> map, K key, V value) {
    SortedMap<K, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return copy;
  }
}

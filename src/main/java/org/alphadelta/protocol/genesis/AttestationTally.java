package org.alphadelta.protocol.genesis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Counts attestations, to decide whether 67 % of the trusted governors agree on a genesis. Every
 * valid attestation counts for the pair that it names, in any order. A second attestation of a
 * governor is evidence, and takes nothing from the first: a founder's key can sign one long after
 * it has left. Immutable; the caller limits how many attestations it adds.
 */
public final class AttestationTally {
  private static final Comparator<GenesisPairId> BY_HASHES =
      Comparator.comparing(GenesisPairId::alpha).thenComparing(GenesisPairId::delta);

  private final Pins pins;
  private final SortedMap<GenesisPairId, Answer> answers = new TreeMap<>(BY_HASHES);

  private AttestationTally(Pins pins) {
    this.pins = pins;
  }

  public static AttestationTally of(Pins pins) {
    return new AttestationTally(pins);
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

  /** Whether enough trusted governors attest one pair, none, or several. */
  public sealed interface Result {
    /** At least 67 % of the trusted governors attest the same pair. */
    record Agreed(GenesisPairId pair, List<SignedAttestation> attestations) implements Result {}

    /**
     * No pair has enough attestations yet.
     *
     * @param have the attestations of the most attested pair that the pins admit
     * @param answers every attested pair, the most attested first
     */
    @SuppressWarnings("JavaLangClash")
    record Short(long have, long needed, List<Answer> answers) implements Result {
      /** Returns a text such as "4 of 5 needed". */
      public String describe() {
        return have + " of " + needed + " needed";
      }
    }

    /** Several pairs have reached the threshold. Only a pin with the genesis hashes can decide. */
    record Disputed(List<GenesisPairId> pairs) implements Result {
      /** Names two of the pairs, and the operator's next step. */
      public String describe() {
        return "enough pinned governors attest both "
            + pairs.getFirst()
            + " and "
            + pairs.getLast()
            + "; get a pin file with the genesis hashes from a source that you trust";
      }
    }
  }

  /** A pair that at least one governor attests, with its attestations sorted by governor. */
  public record Answer(GenesisPairId pair, List<SignedAttestation> by) {
    private Answer plus(Answer other) {
      return new Answer(
          pair,
          Stream.concat(by.stream(), other.by.stream())
              .sorted(Comparator.comparing(one -> one.attestation().governor()))
              .toList());
    }

    public List<PublicKey> governors() {
      return by.stream().map(a -> a.attestation().governor()).toList();
    }
  }

  /** Returns whether an attestation could change the count, and is therefore worth verifying. */
  public boolean isWorthVerifying(SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    return pins.governors().contains(attestation.governor())
        && pins.matchesGeneration(attestation.pair())
        && !isCounted(attestation);
  }

  private boolean isCounted(Attestation attestation) {
    Answer answer = answers.get(attestation.pair());
    return answer != null && answer.governors().contains(attestation.governor());
  }

  /**
   * Verifies and adds an attestation. The governor is checked before the signature, so attestations
   * from unknown keys are cheap to reject.
   */
  public Added verifyAndAdd(SignedAttestation signed, SignatureVerifier verifier) {
    Attestation attestation = signed.attestation();
    if (!pins.governors().contains(attestation.governor())) {
      return reject(GenesisRejections.notAGovernor(attestation.governor()));
    }
    GenesisPairId pair = attestation.pair();
    if (!pins.matchesGeneration(pair)) {
      return reject(
          GenesisRejections.wrongNetwork(
              pair.network(), pair.generation(), pins.network(), pins.generation()));
    }
    if (isCounted(attestation)) {
      return new Added(this, Optional.empty(), Optional.empty());
    }
    if (!signed.verify(verifier)) {
      return reject(GenesisRejections.badSignature(attestation.governor()));
    }
    Optional<DoubleAttestation> evidence =
        validAttestations().stream()
            .filter(before -> before.attestation().governor().equals(attestation.governor()))
            .findFirst()
            .map(before -> new DoubleAttestation(before, signed));
    AttestationTally more = of(pins);
    more.answers.putAll(answers);
    more.answers.merge(pair, new Answer(pair, List.of(signed)), Answer::plus);
    return new Added(more, Optional.empty(), evidence);
  }

  /** Returns this tally with only the given attestations. */
  public AttestationTally withOnly(Set<Attestation> wanted) {
    AttestationTally kept = of(pins);
    answers.forEach(
        (pair, answer) -> {
          List<SignedAttestation> by =
              answer.by().stream().filter(one -> wanted.contains(one.attestation())).toList();
          if (!by.isEmpty()) {
            kept.answers.put(pair, new Answer(pair, by));
          }
        });
    return kept;
  }

  /** Returns this tally with the given attestations added. Invalid attestations are skipped. */
  public AttestationTally withAllValid(
      List<SignedAttestation> attestations, SignatureVerifier verifier) {
    preverify(attestations, verifier);
    AttestationTally counting = this;
    for (SignedAttestation attestation : attestations) {
      counting = counting.verifyAndAdd(attestation, verifier).tally();
    }
    return counting;
  }

  /**
   * Lets the verifier check these signatures as one batch, which makes {@link #verifyAndAdd}
   * faster.
   */
  void preverify(List<SignedAttestation> attestations, SignatureVerifier verifier) {
    verifier.preverify(
        attestations.stream().filter(this::isWorthVerifying).toList(), SignedAttestation::verify);
  }

  /** Returns all valid attestations. */
  public List<SignedAttestation> validAttestations() {
    return answers.values().stream().flatMap(answer -> answer.by().stream()).toList();
  }

  /** Returns the pairs that the pins admit and that have reached the threshold. */
  public List<Result.Agreed> agreedPairs() {
    return answers.values().stream()
        .filter(
            one ->
                pins.isCompatibleWithPinnedGenesis(one.pair())
                    && Quorum.isGovernanceQuorum(one.by().size(), pins.governors().size()))
        .map(one -> new Result.Agreed(one.pair(), one.by()))
        .toList();
  }

  public Result result() {
    List<Result.Agreed> agreed = agreedPairs();
    if (!agreed.isEmpty()) {
      return agreed.size() == 1
          ? agreed.getFirst()
          : new Result.Disputed(agreed.stream().map(Result.Agreed::pair).toList());
    }
    List<Answer> largestFirst =
        answers.values().stream().sorted(Comparator.comparingInt(one -> -one.by().size())).toList();
    long have =
        largestFirst.stream()
            .filter(one -> pins.isCompatibleWithPinnedGenesis(one.pair()))
            .mapToLong(one -> one.by().size())
            .max()
            .orElse(0);
    return new Result.Short(have, pins.attestationsNeeded(), largestFirst);
  }

  private Added reject(Rejection rejection) {
    return new Added(this, Optional.of(rejection), Optional.empty());
  }
}

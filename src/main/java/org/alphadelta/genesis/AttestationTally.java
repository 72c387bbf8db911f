package org.alphadelta.genesis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Counts the governors' signed statements (attestations) about a genesis, to decide whether 67 % of
 * the governors that the operator trusts agree. Every valid attestation counts for exactly the pair
 * and the manifests that it names, in any order. A second attestation of a governor is evidence,
 * and takes nothing from the first: a founder's key can sign one long after it has left. Immutable;
 * the caller limits how many attestations it adds.
 */
public final class AttestationTally {
  private final Pins pins;

  /** The answers by {@link Attestation#subject}. */
  private final SortedMap<Hash, Answer> answers;

  private AttestationTally(Pins pins, SortedMap<Hash, Answer> answers) {
    this.pins = pins;
    this.answers = answers;
  }

  public static AttestationTally of(Pins pins) {
    return new AttestationTally(pins, new TreeMap<>());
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
     * for the most attested genesis that the pins admit, and {@code answers} lists every genesis
     * attested so far.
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

    /** Several pairs have reached the threshold. Only a pin with the genesis hashes can decide. */
    record Disputed(List<GenesisPairId> pairs) implements Result {
      public Disputed {
        pairs = List.copyOf(pairs);
      }

      /** Names two of the pairs, and the operator's next step. */
      public String words() {
        return "enough pinned governors attest both "
            + pairs.getFirst()
            + " and "
            + pairs.getLast()
            + "; get a pin file with the genesis hashes from a source that you trust";
      }
    }
  }

  /** A genesis that at least one governor attests, with the signed attestations for it. */
  public record Answer(
      GenesisPairId pair, Manifest alpha, Manifest delta, List<SignedAttestation> by) {
    public Answer {
      by = List.copyOf(by);
    }

    private static Answer of(List<SignedAttestation> by) {
      Attestation first = by.getFirst().attestation();
      return new Answer(first.pair(), first.alpha(), first.delta(), by);
    }

    private Answer plus(Answer other) {
      return of(
          Stream.concat(by.stream(), other.by.stream())
              .sorted(Comparator.comparing(one -> one.attestation().governor()))
              .toList());
    }

    public List<PublicKey> governors() {
      return by.stream().map(a -> a.attestation().governor()).toList();
    }
  }

  /**
   * Returns whether an attestation could change the count and is therefore worth verifying. It must
   * be new and for the expected network and generation. Its governor must be trusted.
   */
  public boolean isNews(SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    return pins.governors().contains(attestation.governor())
        && pins.areOf(attestation.pair())
        && !counts(signed);
  }

  /** Returns whether this governor has been counted for this subject. */
  public boolean counts(SignedAttestation signed) {
    Answer answer = answers.get(signed.attestation().subject());
    return answer != null && answer.governors().contains(signed.attestation().governor());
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
    if (counts(signed)) {
      return new Added(this, Optional.empty(), Optional.empty());
    }
    if (!signed.verify(verifier)) {
      return refused(GenesisRejections.badSignature(attestation.governor()));
    }
    Optional<DoubleAttestation> evidence =
        counted().stream()
            .filter(before -> before.attestation().governor().equals(attestation.governor()))
            .findFirst()
            .map(before -> new DoubleAttestation(before, signed));
    SortedMap<Hash, Answer> more = new TreeMap<>(answers);
    more.merge(attestation.subject(), Answer.of(List.of(signed)), Answer::plus);
    return new Added(new AttestationTally(pins, more), Optional.empty(), evidence);
  }

  /** Returns this tally with only the attestations whose subject and governor pass the test. */
  public AttestationTally retaining(BiPredicate<Hash, PublicKey> wanted) {
    SortedMap<Hash, Answer> kept = new TreeMap<>();
    answers.forEach(
        (subject, answer) -> {
          List<SignedAttestation> by =
              answer.by().stream()
                  .filter(one -> wanted.test(subject, one.attestation().governor()))
                  .toList();
          if (!by.isEmpty()) {
            kept.put(subject, Answer.of(by));
          }
        });
    return new AttestationTally(pins, kept);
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

  /** Returns all valid attestations. */
  public List<SignedAttestation> counted() {
    return answers.values().stream().flatMap(answer -> answer.by().stream()).toList();
  }

  /**
   * Returns the answers that the pins admit and that have reached the threshold, by subject. One
   * pair may occur with several manifests, of which only its content shows the true ones.
   */
  public SortedMap<Hash, Result.Agreed> agreed() {
    long total = pins.governors().size();
    SortedMap<Hash, Result.Agreed> agreed = new TreeMap<>();
    answers.forEach(
        (subject, answer) -> {
          if (pins.admits(answer.pair()) && Quorum.governance(answer.by().size(), total)) {
            agreed.put(
                subject,
                new Result.Agreed(answer.pair(), answer.alpha(), answer.delta(), answer.by()));
          }
        });
    return agreed;
  }

  /** Returns the attestations of exactly this genesis, if they have reached the threshold. */
  public Optional<Result.Agreed> agreed(GenesisPair pair) {
    return Optional.ofNullable(
        agreed().get(Attestation.of(pair, pins.governors().first()).subject()));
  }

  /** Returns the outcome for the pairs. Use {@link #agreed()} where the manifests matter. */
  public Result result() {
    List<Result.Agreed> agreed = List.copyOf(agreed().values());
    List<GenesisPairId> pairs = agreed.stream().map(Result.Agreed::pair).distinct().toList();
    if (!pairs.isEmpty()) {
      return pairs.size() == 1 ? agreed.getFirst() : new Result.Disputed(pairs);
    }
    List<Answer> largestFirst =
        answers.values().stream().sorted(Comparator.comparingInt(one -> -one.by().size())).toList();
    long have =
        largestFirst.stream()
            .filter(one -> pins.admits(one.pair()))
            .mapToLong(one -> one.by().size())
            .max()
            .orElse(0);
    return new Result.Short(have, pins.needed(), largestFirst);
  }

  private Added refused(Rejection rejection) {
    return new Added(this, Optional.of(rejection), Optional.empty());
  }
}

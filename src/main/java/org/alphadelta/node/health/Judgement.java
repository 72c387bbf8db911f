package org.alphadelta.node.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A verdict and what it rests on.
 *
 * @param sentence one line for the operator, without a full stop; its wording may change
 */
public record Judgement(Verdict verdict, String sentence) {
  static Judgement yes(String sentence) {
    return new Judgement(Verdict.YES, sentence);
  }

  static Judgement no(String sentence) {
    return new Judgement(Verdict.NO, sentence);
  }

  static Judgement unknown(String sentence) {
    return new Judgement(Verdict.UNKNOWN, sentence);
  }

  /** Returns the first No, or else the first that is unknown, or else the first of all. */
  static Optional<Judgement> worstOf(List<Judgement> all) {
    return Stream.of(Verdict.NO, Verdict.UNKNOWN, Verdict.YES)
        .flatMap(verdict -> all.stream().filter(one -> one.verdict() == verdict))
        .findFirst();
  }
}

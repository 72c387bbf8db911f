package org.alphadelta.core.condition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Printable;
import org.alphadelta.core.PublicKey;

/**
 * A state of a node that its operator should know about. The code and the subject identify it.
 *
 * @param subject what the condition is about: a chain ("alpha g0"), a folder on a volume, a
 *     proposal id, or {@link #NODE}
 * @param sinceMillis when the cause began, in milliseconds since 1970 on this machine's clock
 * @param sentence one line for the operator, without a full stop; its wording may change
 * @param numbers the measurements behind the sentence
 * @param validators all validators that the condition is about, such as the missing ones
 * @param cause the code of another active condition, if this one is its effect
 * @param nextStep what the operator should do first; usually that of the code
 */
public record Condition(
    ConditionCode code,
    String subject,
    long sinceMillis,
    String sentence,
    List<Figure> numbers,
    List<PublicKey> validators,
    Optional<ConditionCode> cause,
    String nextStep) {
  /** The subject of a condition that concerns the node as a whole. */
  public static final String NODE = "node";

  /** The maximum number of validators, or other items, that a sentence lists. */
  public static final int MAX_NAMED = 5;

  /** A measurement. The name is in snake case and ends with the unit, if there is one. */
  public record Figure(String name, long value) {}

  public Condition {
    sentence = Printable.escapeLine(sentence);
    numbers = List.copyOf(numbers);
    validators = List.copyOf(validators);
  }

  public static Condition of(
      ConditionCode code, String subject, long sinceMillis, String sentence) {
    return new Condition(
        code,
        subject,
        sinceMillis,
        sentence,
        List.of(),
        List.of(),
        Optional.empty(),
        code.nextStep().replace(" ID'", " " + subject + "'"));
  }

  public Condition with(String name, long value) {
    List<Figure> more = new ArrayList<>(numbers);
    more.add(new Figure(name, value));
    return new Condition(code, subject, sinceMillis, sentence, more, validators, cause, nextStep);
  }

  public Condition with(String name, Optional<Long> value) {
    return value.map(known -> with(name, known)).orElse(this);
  }

  public Condition withValidators(Collection<PublicKey> keys) {
    return new Condition(
        code, subject, sinceMillis, sentence, numbers, List.copyOf(keys), cause, nextStep);
  }

  public Condition withSinceMillis(long millis) {
    return new Condition(code, subject, millis, sentence, numbers, validators, cause, nextStep);
  }

  public Condition causedBy(ConditionCode other) {
    return new Condition(
        code, subject, sinceMillis, sentence, numbers, validators, Optional.of(other), nextStep);
  }

  public Optional<Long> number(String name) {
    return numbers.stream().filter(one -> one.name().equals(name)).map(Figure::value).findFirst();
  }

  public Severity severity() {
    return code.severity();
  }

  public Condition withNextStep(String advice) {
    return new Condition(code, subject, sinceMillis, sentence, numbers, validators, cause, advice);
  }
}

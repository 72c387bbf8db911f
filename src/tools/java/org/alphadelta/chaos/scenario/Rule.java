package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.Optional;

/**
 * One behaviour or fault of a scenario.
 *
 * @param id names the rule in histories and seeds its random draws. It is unique in a scenario, and
 *     does not depend on rules of other kinds. See {@link #defaultId}.
 * @param does the name of a {@link CatalogEntry}
 * @param actor the Byzantine node that runs this behaviour, or empty for a fault
 * @param at when the rule starts. If it is empty, the rule starts with the first height of its
 *     window.
 * @param duration how long the rule lasts ({@code for}). If it is empty, the rule ends with its
 *     window or when the calm period begins.
 * @param chance the probability, from 0 to 1, that the rule acts on a message. For a host fault,
 *     the probability that it starts.
 */
public record Rule(
    String id,
    String does,
    Optional<String> actor,
    Window window,
    Optional<Trigger> at,
    Optional<Duration> duration,
    double chance,
    Arguments arguments) {
  /**
   * The name of the behaviour whose messages take connections of their own, outside the history.
   */
  public static final String FLOOD = "flood";

  /** The name of the parameter that chooses among the {@link CatalogEntry#kinds}. */
  public static final String KIND = "kind";

  /** The name of the behaviour that changes the committee by itself. */
  public static final String ROTATE_AGAIN = "rotate-again";

  /** The name of the behaviour that signs with keys that honest validators once had. */
  public static final String RETIRED_KEYS = "retired-keys";

  /** The name of the flag that {@link #outlastsCalm} reads. Every rule accepts it. */
  public static final String THROUGH_CALM = "through-calm";

  /**
   * The name of the range that {@link #during} reads. Every rule accepts it if there are
   * operations.
   */
  public static final String DURING = "during";

  public Rule {
    if (!(chance >= 0 && chance <= 1)) {
      throw new IllegalArgumentException("a chance must be from 0 to 1, found " + chance);
    }
  }

  /**
   * Returns the id of a rule that has no {@code name}, such as "v4/mute", "drop" or "drop#2".
   *
   * @param ordinal counts the rules with the same kind and actor, from 1
   */
  public static String defaultId(String does, Optional<String> actor, int ordinal) {
    return actor.map(node -> node + "/").orElse("") + does + (ordinal == 1 ? "" : "#" + ordinal);
  }

  /**
   * Returns whether the rule goes on in the calm period. Consensus promises progress on a healthy
   * network whatever the Byzantine validators do, and some bugs show only while they stay silent.
   */
  public boolean outlastsCalm() {
    return arguments.flag(THROUGH_CALM);
  }

  /** Returns whether the rule has neither a duration nor a last height. */
  public boolean isOpenEnded() {
    return duration.isEmpty() && window.heights().last() == Long.MAX_VALUE;
  }

  /** Returns the node that this rule is about: its actor, or the {@code node} of a host fault. */
  public Optional<String> node() {
    return actor.or(() -> arguments.text("node"));
  }

  /**
   * Returns the operations of a scenario, counted from 1, outside which the rule does not start.
   * Without a duration, it also ends with them.
   */
  public Optional<Span> during() {
    return arguments.values().get(DURING) instanceof Arguments.Range(Span span)
        ? Optional.of(span)
        : Optional.empty();
  }

  /** Returns the same fault for another node. */
  public Rule withNode(String node) {
    return new Rule(
        id,
        does,
        actor,
        window,
        at,
        duration,
        chance,
        arguments.with("node", new Arguments.Text(node)));
  }

  /**
   * Returns whether a fault names a machine as its victim, as an end of its messages, or in the
   * first side of its partition.
   */
  public boolean aimsAt(String machine) {
    return actor.isEmpty()
        && (node().equals(Optional.of(machine))
            || arguments.list("from").contains(machine)
            || arguments.list("to").contains(machine)
            || arguments.sides("sides").stream().limit(1).anyMatch(side -> side.contains(machine)));
  }

  /** Returns whether the rule ends by itself, and cannot start again after this operation. */
  public boolean endsSoonAfter(int operation) {
    return duration.isPresent()
        && at.filter(Trigger::repeats).isEmpty()
        && during().orElse(Span.ALL).last() <= operation;
  }
}

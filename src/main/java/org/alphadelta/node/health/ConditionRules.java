package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.stream.Collectors.joining;
import static org.alphadelta.core.condition.Condition.MAX_NAMED;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.chain.monitor.MemberHeights;

/**
 * Finds the conditions whose cause is present. This is a pure function. Sentences reach the public
 * port and the journal, so they contain no peer's host and no text that a peer has sent.
 */
public final class ConditionRules {
  /** The most urgent condition comes first, and a cause before its effects. */
  static final Comparator<Condition> ORDER =
      Comparator.comparing(Condition::code).thenComparing(Condition::subject);

  private ConditionRules() {}

  /**
   * Evaluates all rules.
   *
   * @param active tests by code and subject whether a condition has started. Such a condition is
   *     measured against a stricter limit, so that a value near the limit does not switch it.
   */
  public static List<Condition> evaluate(
      HealthSnapshot facts, BiPredicate<ConditionCode, String> active) {
    List<Condition> found = detectCauses(facts, active);
    return InhibitionRules.inhibitEffects(
            facts,
            found,
            one ->
                one.code().delayBeforeRaising().isZero() || active.test(one.code(), one.subject()))
        .stream()
        .map(one -> ChainRules.withOnlyBlamable(facts, one))
        .toList();
  }

  /** Like {@link #evaluate}, but also keeps the conditions that only follow from others. */
  static List<Condition> detectCauses(
      HealthSnapshot facts, BiPredicate<ConditionCode, String> active) {
    return Stream.of(
            ChainRules.evaluate(facts),
            PeerRules.evaluate(facts),
            UpgradeRules.evaluate(facts),
            CommitteeRules.evaluate(facts),
            LimitRules.evaluate(facts),
            UpkeepRules.evaluate(facts),
            MachineRules.evaluate(facts, active))
        .flatMap(Function.identity())
        .sorted(ORDER)
        .toList();
  }

  /** Evaluates the conditions that are not {@link ConditionCode#isShownInStatus in the status}. */
  static List<Condition> detectJournalOnlyConditions(HealthSnapshot facts) {
    List<Condition> found = new ArrayList<>();

    if (facts.machine().whyMessagesAreUnread().isEmpty()) {
      facts
          .peers()
          .silence()
          .map(silence -> silenceCondition(facts, silence))
          .ifPresent(found::add);
    }
    return found;
  }

  private static Condition silenceCondition(HealthSnapshot facts, MemberHeights.Silence silence) {
    String sentence =
        lenientFormat(
            "nothing arrives from %s of the %s other validators: %s",
            silence.validators().size(),
            silence.others(),
            formatAddresses(facts, silence.validators()));
    return Condition.of(
        ConditionCode.QUORUM_UNHEARD,
        Condition.NODE,
        facts.nowMillis() - silence.millis(),
        sentence);
  }

  static String formatAddresses(HealthSnapshot facts, Collection<PublicKey> validators) {
    return joinTruncated(validators, ", ", key -> new Address(facts.network(), key).toString());
  }

  /** Lists the first items, and counts the rest. */
  static <T> String joinTruncated(Collection<T> items, String separator, Function<T, String> text) {
    String first = items.stream().limit(MAX_NAMED).map(text).collect(joining(separator));
    return items.size() > MAX_NAMED
        ? first + " and " + (items.size() - MAX_NAMED) + " more"
        : first;
  }
}

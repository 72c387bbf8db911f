package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Window;

/**
 * Lays out the bursts of a generated scenario, and the calm period that follows them. Users know
 * them as {@code --storms}.
 */
final class FaultBursts {
  /** Up to this many heights, a run has a single burst that lasts until the calm period. */
  private static final int SHORT_RUN = 6;

  /** Above this many heights, bursts lie further apart, so that the rules still fit in a file. */
  private static final int LONG_RUN = 100;

  /** A node with an old disk learns its signatures from peers, so no burst may be this near. */
  private static final int QUIET_HEIGHTS = 5;

  /** The virtual time that a run gets for its calm period, besides the time for each height. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final Duration PATIENCE_PER_HEIGHT = Duration.ofSeconds(10);

  private FaultBursts() {}

  /** Adds random bursts and a calm period. */
  static Scenario addTo(Scenario scenario, Dice dice) {
    return isShort(scenario) ? withOneBurst(scenario, dice) : withBursts(scenario, dice);
  }

  static boolean isShort(Scenario scenario) {
    return scenario.end().height() <= SHORT_RUN;
  }

  /** Adds short bursts that strike a validator just as it locks, and a calm period. */
  static Scenario withBurstsAtLocks(Scenario scenario, Dice dice) {
    Scenario stormy = scenario;
    long last = scenario.end().height();
    for (long height = 1;
        height <= last;
        height += dice.between(1, 3) * Math.ceilDiv(last, LONG_RUN)) {
      FaultBurst.Kind kind =
          dice.oneIn(2) ? FaultBurst.Kind.CRASHES_AT_LOCKS : FaultBurst.Kind.WRONG_CLOCKS;
      Window window = new Window(Optional.empty(), new Span(height, height), Span.ALL);
      stormy = withFault(stormy, kind, window, Optional.of(dice.millis(500, 2_000)), dice);
    }
    return withCalmPeriod(
        stormy, new Scenario.Calm(last + 1, dice.millis(2_000, 8_000).multipliedBy(last)));
  }

  private static Scenario withOneBurst(Scenario scenario, Dice dice) {
    Scenario stormy = scenario;
    for (FaultBurst.Kind kind : FaultBurst.drawKinds(dice.between(2, 4), dice)) {
      stormy = withFault(stormy, kind, Window.EVERYWHERE, Optional.empty(), dice);
    }
    return withCalmPeriod(
        stormy, new Scenario.Calm(scenario.end().height() + 1, dice.millis(2_000, 40_000)));
  }

  private static Scenario withBursts(Scenario scenario, Dice dice) {
    List<FaultBurst.Kind> kinds = FaultBurst.drawKinds(dice.between(3, 8), dice);
    Scenario stormy = scenario;
    Duration total = Duration.ZERO;

    for (Window window : drawBurstWindows(scenario, dice)) {
      Duration length = dice.millis(2_000, 10_000);
      for (FaultBurst.Kind kind : dice.sample(dice.between(2, 4), kinds)) {
        stormy = withFault(stormy, kind, window, Optional.of(length), dice);
      }
      total = total.plus(length);
    }
    long last = scenario.end().height();
    Duration paced = scenario.network().blockInterval().multipliedBy(last);
    // A calm period that begins in the middle of a burst tests the recovery from that burst.
    Duration atLatest = paced.plusMillis(total.toMillis() / 100 * dice.between(60, 120));
    return withCalmPeriod(stormy, new Scenario.Calm(last - 1, atLatest));
  }

  /** Spreads bursts over the heights. */
  private static List<Window> drawBurstWindows(Scenario scenario, Dice dice) {
    List<Window> windows = new ArrayList<>();
    long first = dice.between(1, 3);
    while (first < scenario.end().height() - 1) {
      long last = first + dice.between(0, 3);
      windows.add(new Window(Optional.empty(), new Span(first, last), Span.ALL));
      first = last + dice.between(2, 6) * Math.ceilDiv(scenario.end().height(), LONG_RUN);
    }

    return windows;
  }

  /** Adds the rules of one kind of fault, unless a disk is damaged near that window. */
  static Scenario withFault(
      Scenario scenario,
      FaultBurst.Kind kind,
      Window window,
      Optional<Duration> length,
      Dice dice) {
    List<String> honest = ScenarioGenerator.honestValidators(scenario);
    if (honest.isEmpty()
        || scenario.faults().stream().anyMatch(rule -> mayForgetSignaturesNear(rule, window))) {
      return scenario;
    }
    FaultBurst burst = new FaultBurst(scenario.network(), honest, window, length, dice);
    List<Rule> rules = RuleDraft.mergeWithFreshIds(scenario.rules(), burst.drawRules(kind));
    return rules.size() > ScenarioLimits.RULES ? scenario : scenario.withRules(rules);
  }

  private static boolean mayForgetSignaturesNear(Rule rule, Window window) {
    long height = RuleSchedule.earliestStartHeight(rule);
    return Tolerance.mayForgetSignatures(rule)
        && (window.chain().isPresent()
            || (window.heights().first() <= height + 2 * QUIET_HEIGHTS
                && window.heights().last() >= height - QUIET_HEIGHTS));
  }

  /** Sets the calm period, and expects of it only what consensus promises. */
  static Scenario withCalmPeriod(Scenario scenario, Scenario.Calm calm) {
    int rounds = 2 * Tolerance.maxFaulty(scenario.validators().size()) + 2;
    Scenario.End end = scenario.end();
    Duration perHeight =
        PATIENCE_PER_HEIGHT
            .plus(scenario.network().minBlockInterval())
            .plus(scenario.network().blockInterval());
    Duration atMost = calm.atLatest().plus(PATIENCE).plus(perHeight.multipliedBy(end.height()));
    return ScenarioDraft.of(
        scenario,
        d -> {
          d.calm = Optional.of(calm);
          d.end = new Scenario.End(end.height(), Duration.ofMinutes(atMost.toMinutes()));
          d.expect =
              new Scenario.Expectations(
                  List.of(), List.of(), OptionalInt.of(rounds), Optional.empty());
        });
  }
}

package org.alphadelta.chaos.kill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.consensus.message.SigningStep;

/**
 * Generates the scenario of {@code adn chaos kill}. It kills random validators under load, one or
 * two at a time, and restarts each at once. Most kills come right after a vote of the victim.
 *
 * <p>The next kill often comes while other validators are still restarting, so the network
 * repeatedly loses its quorum.
 */
public record KillPlan(int kills, int validators, long seed, long blockIntervalMillis) {
  static final int FEWEST_VALIDATORS = 4;

  private static final int TRANSFERS_PER_SECOND = 10;
  private static final int MAX_BLOCKS_BETWEEN = 3;

  /** The fewest blocks between two kills of one validator, in which it comes back. */
  private static final int BLOCKS_TO_RETURN = 5;

  /** One kill in this many hits a second validator at the same height. */
  private static final int PAIR_IN = 4;

  /** One kill in this many is repeated while its victim is still starting. */
  private static final int EARLY_IN = 6;

  private static final Duration EARLY = Duration.ofMillis(600);

  /** The time that each block may take on average, beside its interval. */
  private static final Duration TIME_PER_BLOCK = Duration.ofSeconds(10);

  /** The vote of its victim that a kill waits for, if any. */
  private static final List<Optional<SigningStep>> STEPS =
      List.of(
          Optional.empty(), Optional.of(SigningStep.PREVOTE), Optional.of(SigningStep.PRECOMMIT));

  public KillPlan {
    if (kills < 1 || validators < FEWEST_VALIDATORS || blockIntervalMillis < 1) {
      throw new IllegalArgumentException(
          "expected at least 1 kill of at least %s validators, found %s of %s every %s ms"
              .formatted(FEWEST_VALIDATORS, kills, validators, blockIntervalMillis));
    }
  }

  Scenario scenario() {
    List<String> names = Defaults.names(0, validators);
    Map<String, Long> backAt = new HashMap<>();
    List<Rule> rules = new ArrayList<>();
    long height = Defaults.DELTA_GATE + 2;
    while (rules.size() < kills) {
      Draws draws = new Draws(seed).of(rules.size()).of(height);
      long now = height;
      List<String> running =
          names.stream().filter(name -> backAt.getOrDefault(name, 0L) <= now).toList();
      if (!running.isEmpty()) {
        Rule rule = kill(rules.size() + 1, draws.of("victim").among(running), height, draws);
        rules.add(rule);
        backAt.put(
            rule.node().orElseThrow(),
            height + BLOCKS_TO_RETURN * (rule.does().equals(HostFault.KILL.label()) ? 1 : 3));
      }
      boolean pair = !running.isEmpty() && draws.of("pair").below(PAIR_IN) == 0;
      height += pair ? 0 : 1 + draws.of("blocks").below(MAX_BLOCKS_BETWEEN);
    }
    return scenario(names, rules, Collections.max(backAt.values()) + BLOCKS_TO_RETURN);
  }

  private static Rule kill(int number, String victim, long height, Draws draws) {
    boolean early = draws.of("early").below(EARLY_IN) == 0;
    Optional<SigningStep> signs = draws.of("step").among(STEPS);
    Arguments node = Arguments.NONE.with("node", new Arguments.Text(victim));
    return new Rule(
        "kill-" + number,
        (early ? HostFault.RESTART_STORM : HostFault.KILL).label(),
        Optional.empty(),
        new Window(Optional.empty(), Span.ALL, Span.ALL),
        Optional.of(
            new Trigger(
                OptionalLong.of(height),
                OptionalInt.empty(),
                signs,
                Optional.empty(),
                Optional.empty())),
        Optional.of(early ? EARLY.multipliedBy(3).dividedBy(2) : Duration.ofMillis(1)),
        1,
        early ? node.with("every", new Arguments.Time(EARLY)) : node);
  }

  private Scenario scenario(List<String> names, List<Rule> rules, long calmHeight) {
    Duration interval = Duration.ofMillis(blockIntervalMillis);
    Duration time = TIME_PER_BLOCK.plus(interval).multipliedBy(calmHeight);
    return new Scenario(
        "kill",
        "Validators are killed " + kills + " times under load, and restarted at once.",
        seed,
        new Scenario.Network(
            names, List.of(), List.of(), interval, interval, OptionalLong.of(Defaults.DELTA_GATE)),
        TRANSFERS_PER_SECOND,
        rules,
        List.of(),
        Optional.of(new Scenario.Calm(calmHeight, time)),
        new Scenario.End(calmHeight + BLOCKS_TO_RETURN, time.multipliedBy(2)),
        Scenario.Expectations.NONE);
  }

  /** Returns the command line that repeats this run, apart from thread scheduling. */
  public String repeat() {
    return "./adn chaos kill --kills %s --validators %s --seed %s --block-interval-ms %s"
        .formatted(kills, validators, seed, blockIntervalMillis);
  }
}

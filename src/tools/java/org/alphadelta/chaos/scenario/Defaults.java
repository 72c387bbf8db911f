package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The values that a scenario file may leave out. The end and the calm period follow from the rest
 * of the scenario, so that every rule gets its turn even on a slow machine.
 */
public record Defaults(Scenario.Network network, List<Rule> rules, List<Scenario.Joiner> joiners) {

  public static final long SEED = 1;
  public static final int GOVERNORS = 4;
  public static final Duration BLOCK_INTERVAL = Duration.ofMillis(200);
  public static final long DELTA_GATE = 3;
  public static final int TRANSFERS_PER_SECOND = 5;
  public static final String WORKLOAD = "mixed";
  public static final long JOINER_HEIGHT = 5;

  /** The last blocks before an activation, which accept no readiness. */
  public static final long FREEZE = 2;

  /** How many heights are left when the calm period begins. */
  public static final long CALM_HEIGHTS = 5;

  private static final long MIN_END_HEIGHT = 20;
  private static final long HEIGHTS_AFTER_LAST_RULE = 10;

  private static final Duration SPARE_TIME = Duration.ofSeconds(30);

  /**
   * Returns the longest time between two blocks. With operations, transfers drive Alpha, so that it
   * slows down when the clients pause for a vote.
   */
  public static Duration blockInterval(boolean operations) {
    return operations ? Duration.ofSeconds(1) : BLOCK_INTERVAL;
  }

  public static Duration minBlockInterval(Duration interval, boolean operations) {
    return operations ? Duration.ofMillis(interval.toMillis() / 10) : interval;
  }

  /** Returns the end of a scenario with operations, which has no last height. */
  public static Scenario.End endWithOperations(List<OperationCall> operations) {
    return new Scenario.End(
        ScenarioLimits.HEIGHT, Duration.ofMinutes(3).multipliedBy(operations.size() + 1L));
  }

  public static Defaults of(Scenario scenario) {
    return new Defaults(scenario.network(), scenario.rules(), scenario.joiners());
  }

  /** Returns {@code count} names that follow the first {@code before}, such as v5 and v6. */
  public static List<String> validatorNames(int before, int count) {
    return IntStream.rangeClosed(before + 1, before + count).mapToObj(i -> "v" + i).toList();
  }

  public long endHeight() {
    return Math.max(MIN_END_HEIGHT, lastNamedHeight() + HEIGHTS_AFTER_LAST_RULE);
  }

  /** Returns the time limit of a run with this last height. */
  public Duration timeLimit(long endHeight) {
    return wholeSeconds(timeForRules().plus(SPARE_TIME).multipliedBy(2).plus(timeFor(endHeight)));
  }

  /** Returns a calm period that begins shortly before the end, but cuts no rule short. */
  public Scenario.Calm calm(Scenario.End end) {
    long height = Math.max(end.height() - CALM_HEIGHTS + 1, earliestCalmHeight());
    Duration half = Duration.ofMillis(end.atMost().toMillis() / 2);
    Duration time =
        wholeSeconds(timeForRules().plus(network.blockInterval().multipliedBy(3 * end.height())));
    return new Scenario.Calm(height, time.compareTo(half) < 0 ? time : half);
  }

  /** Returns a height at which all rules with an end are over, even at full speed. */
  public long earliestCalmHeight() {
    long interval = Math.max(1, network.minBlockInterval().toMillis());
    long busyUntil =
        rules.stream()
            .mapToLong(
                rule ->
                    lastNamedHeight(rule)
                        + rule.duration().orElse(Duration.ZERO).toMillis() / interval)
            .reduce(lastNamedHeight(), Math::max);
    return busyUntil + CALM_HEIGHTS + 1;
  }

  private Duration timeForRules() {

    return wholeSeconds(
        rules.stream()
            .flatMap(rule -> rule.duration().stream())
            .reduce(SPARE_TIME.plus(timeFor(lastNamedHeight())), Duration::plus));
  }

  /** Allows each height two block intervals, and half a second for each validator. */
  private Duration timeFor(long heights) {
    return network
        .blockInterval()
        .multipliedBy(2)
        .plusMillis(500L * network.members().size())
        .multipliedBy(heights);
  }

  private static Duration wholeSeconds(Duration time) {
    return Duration.ofSeconds(time.toSeconds());
  }

  /** Returns the greatest height that a rule or a joiner names. */
  private long lastNamedHeight() {
    return LongStream.concat(
            rules.stream().mapToLong(this::lastNamedHeight),
            joiners.stream().mapToLong(Scenario.Joiner::height))
        .reduce(0, Math::max);
  }

  private long lastNamedHeight(Rule rule) {
    Span heights = rule.window().heights();
    long named =
        Math.max(
            heights.last() == Long.MAX_VALUE ? heights.first() : heights.last(),
            rule.at().map(at -> at.height().orElse(0)).orElse(0L));
    return named
        + (rule.window().heightChain() == ChainName.DELTA ? network.deltaGate().orElse(0) : 0);
  }
}

package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.alphadelta.governance.ChangeRules;

/**
 * The values that a scenario file may leave out. The end and the calm period follow from the rest
 * of the scenario, so that every rule gets its turn even on a slow machine.
 */
public record Defaults(
    Scenario.Network network,
    List<Rule> rules,
    List<Change> changes,
    Optional<Scenario.Upgrade> upgrade,
    List<Scenario.Joiner> joiners) {
  public static final long SEED = 1;
  public static final int GOVERNORS = 4;
  public static final Duration BLOCK_INTERVAL = Duration.ofMillis(200);
  public static final long DELTA_GATE = 3;
  public static final int TRANSFERS_PER_SECOND = 5;
  public static final long JOINER_HEIGHT = 5;
  public static final long HEIGHT_AFTER_UPGRADE = 10;

  /** The voting period, in Alpha blocks, of a scenario whose committee changes. */
  public static final long VOTING_PERIOD = 16;

  /** The Alpha blocks that a change takes. A request first waits for ten after the last change. */
  private static final long CHANGE_BLOCKS = 22;

  /** The Alpha blocks in which an upgrade that meets changes can be proposed. */
  private static final long PROPOSAL_BLOCKS = ChangeRules.DELAY_BLOCKS + 6;

  /** The last blocks before an activation, which accept no readiness. */
  public static final long FREEZE = 2;

  /** How many heights are left when the calm period begins. */
  static final long CALM_HEIGHTS = 5;

  private static final long MIN_END_HEIGHT = 20;
  private static final long HEIGHTS_AFTER_LAST_RULE = 10;

  /** The Alpha blocks in which an upgrade is proposed and voted on, and the two frozen ones. */
  private static final long UPGRADE_BLOCKS = 18;

  /** The blocks that the old Alpha may add while the others go through the steps of the swap. */
  private static final long SWAP_BLOCKS = 20;

  private static final long SPARE_UPGRADE_BLOCKS = 15;
  private static final Duration SPARE_TIME = Duration.ofSeconds(30);

  /**
   * Returns the longest time between two blocks. In a life, transfers drive Alpha, so that it slows
   * down when the clients pause for a vote.
   */
  public static Duration blockInterval(boolean life) {
    return life ? Duration.ofSeconds(1) : BLOCK_INTERVAL;
  }

  public static Duration minBlockInterval(Duration interval, boolean life) {
    return life ? Duration.ofMillis(interval.toMillis() / 10) : interval;
  }

  /** Returns the end of a life, which has no last height. */
  public static Scenario.End endOf(List<Operation> life) {
    return new Scenario.End(
        ScenarioLimits.HEIGHT,
        ScenarioLimits.HEIGHT,
        Duration.ofMinutes(3).multipliedBy(life.size() + 1L));
  }

  public static Defaults of(Scenario scenario) {
    return new Defaults(
        scenario.network(),
        scenario.rules(),
        scenario.changes(),
        scenario.upgrade(),
        scenario.joiners());
  }

  /** Returns {@code count} names that follow the first {@code before}, such as v5 and v6. */
  public static List<String> names(int before, int count) {
    return IntStream.rangeClosed(before + 1, before + count).mapToObj(i -> "v" + i).toList();
  }

  /**
   * Returns the lowest activation height of an upgrade. Proposals are accepted once Delta has
   * started, and the chain demands one block of notice for each validator.
   */
  public static long earliestActivation(Scenario.Network network) {
    return network.deltaGate().orElse(0) + UPGRADE_BLOCKS + network.members().size();
  }

  /** Returns the lowest activation height at which an upgrade is proposed with the last change. */
  public static long earliestActivation(Scenario.Network network, List<Change> changes) {
    return changes.isEmpty()
        ? earliestActivation(network)
        : changes.getLast().height() + upgradeBlocks(network, changes);
  }

  /** Returns an activation height for an upgrade that is proposed after all changes. */
  public static long activation(Scenario.Network network, List<Change> changes) {
    return changes.isEmpty()
        ? earliestActivation(network) + SPARE_UPGRADE_BLOCKS
        : lastChangeEnds(changes) + upgradeBlocks(network, changes);
  }

  /** Returns the blocks between the end of voting and the activation of an upgrade. */
  public static long notice(Scenario.Network network, List<Change> changes) {
    return FREEZE + network.withNewcomers(changes).members().size();
  }

  /** Returns the blocks from the first proposal of an upgrade that meets changes to its swap. */
  public static long upgradeBlocks(Scenario.Network network, List<Change> changes) {
    return PROPOSAL_BLOCKS + VOTING_PERIOD + notice(network, changes);
  }

  /** Returns the first Alpha height that may hold the proposal of a scenario's upgrade. */
  public static long proposalHeight(Scenario scenario) {
    long first = scenario.network().deltaGate().orElse(0) + 1;
    if (scenario.upgrade().isEmpty() || !scenario.changesCommittee()) {
      return first;
    }
    long activation = scenario.upgrade().get().activationHeight();
    return Math.max(first, activation - upgradeBlocks(scenario.network(), scenario.changes()));
  }

  /** Returns the height of a change that follows these. */
  public static long changeHeight(Scenario.Network network, List<Change> earlier) {
    return earlier.isEmpty()
        ? network.deltaGate().orElse(0) + 2
        : earlier.getLast().height() + CHANGE_BLOCKS;
  }

  /** Returns the height by which these changes are effective if nothing delays them, or 0. */
  public static long lastChangeEnds(List<Change> changes) {
    long end = 0;
    for (Change change : changes) {
      end = Math.max(end, change.height()) + CHANGE_BLOCKS;
    }
    return end;
  }

  public long endHeight() {
    return Math.max(MIN_END_HEIGHT, lastNamed(PairName.SOURCE) + HEIGHTS_AFTER_LAST_RULE);
  }

  public long heightAfterUpgrade() {
    return lastNamed(PairName.TARGET) + HEIGHT_AFTER_UPGRADE;
  }

  /** Returns the time limit of a run with these last heights. */
  public Duration atMost(long endHeight, long heightAfterUpgrade) {
    long heights = endHeight + (upgrade.isPresent() ? heightAfterUpgrade : 0);
    return wholeSeconds(timeForRules().plus(SPARE_TIME).multipliedBy(2).plus(timeFor(heights)));
  }

  /** Returns a calm period that begins shortly before the end, but cuts no rule short. */
  public Scenario.Calm calm(Scenario.End end) {
    long height = Math.max(end.height() - CALM_HEIGHTS + 1, earliestCalm());
    Duration half = Duration.ofMillis(end.atMost().toMillis() / 2);
    Duration time =
        wholeSeconds(timeForRules().plus(network.blockInterval().multipliedBy(3 * end.height())));
    return new Scenario.Calm(height, time.compareTo(half) < 0 ? time : half);
  }

  /** Returns a height at which all rules with an end are over, even at full speed. */
  long earliestCalm() {
    long interval = Math.max(1, network.minBlockInterval().toMillis());
    long busyUntil =
        rules.stream()
            .mapToLong(
                rule ->
                    heightsBefore(rule)
                        + lastNamed(rule)
                        + rule.duration().orElse(Duration.ZERO).toMillis() / interval)
            .reduce(lastNamed(PairName.SOURCE), Math::max);
    return busyUntil + CALM_HEIGHTS + 1;
  }

  /** No voters keep the old Alpha growing while a rule waits for a step or for a new chain. */
  private long heightsBefore(Rule rule) {
    boolean waitsForSwap =
        rule.window().counted().pair() == PairName.TARGET
            || rule.at().flatMap(Trigger::step).isPresent();
    return upgrade
        .filter(any -> waitsForSwap)
        .map(swap -> swap.activationHeight() + swap.deltaGate() + SWAP_BLOCKS)
        .orElse(0L);
  }

  private Duration timeForRules() {
    long heights = lastNamed(PairName.SOURCE) + (upgrade.isPresent() ? heightAfterUpgrade() : 0);
    return wholeSeconds(
        rules.stream()
            .flatMap(rule -> rule.duration().stream())
            .reduce(SPARE_TIME.plus(timeFor(heights)), Duration::plus));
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

  /** Returns the greatest height of a pair that a rule, joiner, change or upgrade names. */
  private long lastNamed(PairName pair) {
    LongStream ofRules =
        rules.stream()
            .filter(rule -> rule.window().counted().pair() == pair)
            .mapToLong(this::lastNamed);
    LongStream ofJoiners =
        joiners.stream()
            .filter(joiner -> joiner.chain().pair() == pair)
            .mapToLong(Scenario.Joiner::height);
    long activation =
        pair == PairName.SOURCE ? upgrade.map(Scenario.Upgrade::activationHeight).orElse(0L) : 0;
    long changed = pair == PairName.SOURCE ? lastChangeEnds(changes) : 0;
    return LongStream.concat(ofRules, ofJoiners).reduce(Math.max(activation, changed), Math::max);
  }

  private long lastNamed(Rule rule) {
    Span heights = rule.window().heights();
    long named =
        Math.max(
            heights.last() == Long.MAX_VALUE ? heights.first() : heights.last(),
            rule.at().map(this::height).orElse(0L));
    return named + (rule.window().counted() == ChainName.DELTA ? network.deltaGate().orElse(0) : 0);
  }

  private long height(Trigger at) {
    return at.change()
        .map(near -> lastChangeEnds(changes.stream().limit(near.number()).toList()) + near.offset())
        .orElse(at.height().orElse(0));
  }
}

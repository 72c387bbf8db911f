package org.alphadelta.chaos.search;

import com.google.common.base.Splitter;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;

/**
 * Leads a search through scenarios with operations, and prefers those in which {@link Features}
 * meet for the first time.
 */
public final class FeatureGuide implements Explorer.Guide {
  /** Which scenarios have a clustered validator. */
  public enum Clusters implements Labeled {
    ALL,
    /** Every third scenario has a cluster. */
    SOME,
    NONE
  }

  /** How many scenarios are drawn for each one that runs. */
  private static final int CANDIDATES = 100;

  /** New pairs get rare as a search goes on. */
  private static final int LATER_CANDIDATES = 300;

  /**
   * Every so many scenarios, one is a {@link RivalScenario}, unless a cluster is due. It has too
   * few pairs to be chosen for them.
   */
  private static final int RIVALS_EVERY = 40;

  /** The scenario after this many is to make up for the themes that they have all left out. */
  private static final int REMEMBERED = 4;

  /** Each operation and each feature is a theme, and is worth this many new pairs. */
  private static final int PAIRS_PER_THEME = 3;

  /** So many transfers a second cost about as much as all else in a scenario. */
  private static final double RATE_OF_DOUBLE_COST = 40;

  /** An essential operation counts as much as this many essential circumstances. */
  private static final int OPERATION_WEIGHT = 6;

  /**
   * Circumstances are essential only in so many first scenarios, because they make a scenario dear.
   */
  private static final int DENSE_SCENARIOS = 10;

  /**
   * These themes reach the most code or press on a threshold, and go before all others, except in
   * the dearer scenarios with a cluster. Each matches pairs.
   */
  private static final List<Pattern> ESSENTIAL =
      Stream.of(
              "inheriting . upgrade",
              "listing . (upgrade|handover)",
              "changed . (upgrade|handover)",
              "observer . upgrade",
              ".* upgrade",
              ".* handover",
              ".* staying",
              ".* follow",
              ".* (rejection|lapse)",
              ".* add",
              ".* replace",
              ".* rotate",
              ".* (remove|leave|role)",
              ".* set-parameters",
              ".* join",
              "snapshot . join",
              "(snapshot|forged-snapshot) . join",
              "inheriting . (join|add|replace|lose-disk)",
              "changed . join",
              "(.*genesis.*|lying-governors|rogue-delta) . join",
              ".* restart",
              "(upgraded|proposed) . (start|restore|move)",
              ".* (restore|lose-disk)",
              ".* pay",
              "(kill|.*power-loss) . (upgrade|handover)",
              "(partition|drop) .*",
              "invalid-block .*",
              ".*(equivocat|double-).*",
              "no-margin .*",
              "bare-quorum .*",
              "votes-on-threshold .*",
              "votes-one-short .*",
              "crash-after-.*",
              "hot-accounts .*",
              "sentry .*",
              "signer .*")
          .map(Pattern::compile)
          .toList();

  private final Catalog catalog;
  private final Predicate<Scenario> canRun;
  private final Dice dice;
  private final Set<String> drawn = new TreeSet<>();
  private final Set<String> met = new TreeSet<>();

  /**
   * The pairs that count as met for the next choice. They lag by a fixed number of scenarios, so
   * that the choice does not depend on how many scenarios run at once.
   */
  private final Set<String> known = new TreeSet<>();

  private final Deque<Features> recent = new ArrayDeque<>();
  private final Queue<Set<String>> lastThemes = EvictingQueue.create(REMEMBERED);
  private final Map<String, List<String>> themesOfPair = new HashMap<>();
  private final Multiset<String> tried = TreeMultiset.create();
  private long begun;
  private final Clusters clusters;

  public FeatureGuide(Catalog catalog, Predicate<Scenario> canRun, long seed, Clusters clusters) {
    this.clusters = clusters;
    this.catalog = catalog;
    this.canRun = canRun;
    this.dice = new Dice(seed);
  }

  @Override
  public int lookahead() {
    return Explorer.MOST_AHEAD;
  }

  @Override
  public List<Explorer.Trial> plan() {
    boolean hasCluster = clusters == Clusters.ALL || (clusters == Clusters.SOME && begun % 3 == 2);

    while (recent.size() > lookahead()) {
      known.addAll(recent.remove().coveredPairs());
    }
    if (!hasCluster && (begun + 1) % RIVALS_EVERY == 0) {
      Scenario rivals = RivalScenario.draw(catalog, dice.seed());
      if (canRun.test(rivals)) {
        return List.of(registerTrial(rivals));
      }
    }

    List<Scenario> scenarios =
        Stream.generate(() -> OperationsGenerator.draw(catalog, dice.seed(), hasCluster))
            .limit(begun < DENSE_SCENARIOS ? CANDIDATES : LATER_CANDIDATES)
            .toList();
    Map<Scenario, Set<String>> pairs = Maps.toMap(scenarios, Features::plannedPairs);
    pairs.values().forEach(drawn::addAll);
    Set<String> done = new TreeSet<>();
    lastThemes.forEach(done::addAll);
    return pairs.entrySet().stream()
        .map(scenario -> scoreCandidate(scenario.getKey(), scenario.getValue(), done))
        .sorted(
            Comparator.comparingLong(Candidate::essentials)
                .thenComparingDouble(Candidate::worth)
                .reversed())
        .map(Candidate::scenario)
        .filter(canRun)
        .limit(1)
        .map(this::registerTrial)
        .toList();
  }

  private record Candidate(Scenario scenario, long essentials, double worth) {}

  private Candidate scoreCandidate(Scenario scenario, Set<String> pairs, Set<String> done) {
    Set<String> added = Sets.difference(themes(pairs), done);
    // Few candidates have all essential themes, which leaves little choice among new pairs.
    boolean needsEssentials =
        scenario.network().clustered().isEmpty() && (begun < DENSE_SCENARIOS || begun % 2 == 0);
    return new Candidate(
        scenario,
        ESSENTIAL.stream()
            .map(Pattern::pattern)
            .filter(theme -> needsEssentials && added.contains(theme))
            .mapToLong(
                theme ->
                    theme.startsWith(".* ") ? OPERATION_WEIGHT : begun < DENSE_SCENARIOS ? 1 : 0)
            .sum(),
        (scoreUncoveredPairs(pairs) + PAIRS_PER_THEME * added.size()) / estimateCost(scenario));
  }

  private Set<String> themes(Set<String> pairs) {
    return pairs.stream()
        .flatMap(pair -> themesOfPair.computeIfAbsent(pair, FeatureGuide::themesOf).stream())
        .collect(Collectors.toSet());
  }

  private static List<String> themesOf(String pair) {
    return Stream.concat(
            Splitter.on(Features.AND).splitToStream(pair),
            ESSENTIAL.stream().filter(one -> one.matcher(pair).matches()).map(Pattern::pattern))
        .toList();
  }

  /** A pair that was planned in vain counts less each time. */
  private double scoreUncoveredPairs(Set<String> pairs) {
    return pairs.stream()
        .mapToDouble(pair -> known.contains(pair) ? 0 : Math.pow(0.25, tried.count(pair)))
        .sum();
  }

  private Explorer.Trial registerTrial(Scenario scenario) {
    Features features = new Features(scenario);
    begun++;
    recent.add(features);
    Set<String> planned = Features.plannedPairs(scenario);
    tried.addAll(planned);
    lastThemes.add(themes(planned));
    return new Explorer.Trial(scenario, features, () -> met.addAll(features.coveredPairs()));
  }

  @Override
  public String coverage() {
    return met.size() + " of " + Sets.union(drawn, met).size() + " pairs of features";
  }

  /**
   * Returns the lines of a report that lists, for each operation, the features that it has met and
   * those that it has not.
   */
  public List<String> describeCoveredPairs() {
    List<String> lines = new ArrayList<>();
    appendSection("Not covered", Sets.difference(drawn, met), lines);
    appendSection("Covered", met, lines);
    return lines;
  }

  private static void appendSection(String title, Set<String> pairs, List<String> lines) {
    Map<String, String> rows = new TreeMap<>();
    pairs.stream()
        .map(Splitter.on(Features.AND)::splitToList)
        .forEach(pair -> rows.merge(pair.getLast(), pair.getFirst(), (a, b) -> a + ", " + b));
    lines.add(title);
    rows.forEach((operation, features) -> lines.add("  " + operation + ": " + features));
  }

  /** The cost of a scenario grows with its machines and its load. */
  private static double estimateCost(Scenario scenario) {
    int machines =
        scenario.expectedStageAfter(scenario.operations().size()).places().size()
            + scenario.network().clustered().size() * scenario.deployment().machines();
    return Math.max(Defaults.GOVERNORS, machines)
        * (1 + scenario.transfersPerSecond() / RATE_OF_DOUBLE_COST);
  }
}

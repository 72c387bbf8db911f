package org.alphadelta.chaos.search;

import com.google.common.base.Splitter;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Leads a search through whole lives, and prefers those in which {@link Features} meet for the
 * first time.
 */
public final class LifeGuide implements Explorer.Guide {
  /** How many lives are drawn for each one that runs. */
  private static final int CANDIDATES = 60;

  /** The life after this many is to make up for the operations that they have all left out. */
  private static final int REMEMBERED = 3;

  /** Such an operation is worth this many new pairs. */
  private static final int PAIRS_PER_OPERATION = 2;

  /** A life that has one operation of a neglected group goes before all others. */
  private static final List<Set<String>> ESSENTIAL =
      List.of(
          Set.of("upgrade"),
          Set.of("add", "replace"),
          Set.of("rotate", "remove", "leave"),
          Set.of("set-parameters"),
          Set.of("join"),
          Set.of("restart"),
          Set.of("start", "restore", "move"),
          Set.of("pay"));

  private final Catalog catalog;
  private final Predicate<Scenario> canRun;
  private final Dice dice;
  private final Set<String> drawn = new TreeSet<>();
  private final Set<String> met = new TreeSet<>();

  /**
   * The pairs that count as met for the next choice. They lag by a fixed number of lives, so that
   * the choice does not depend on how many lives run at once.
   */
  private final Set<String> known = new TreeSet<>();

  private final Deque<Features> recent = new ArrayDeque<>();
  private final Queue<Set<String>> lastOperations = EvictingQueue.create(REMEMBERED);
  private final Multiset<String> tried = TreeMultiset.create();

  public LifeGuide(Catalog catalog, Predicate<Scenario> canRun, long seed) {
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
    while (recent.size() > lookahead()) {
      known.addAll(recent.remove().met());
    }
    List<Scenario> lives =
        Stream.generate(() -> LifeGenerator.draw(catalog, dice.seed())).limit(CANDIDATES).toList();
    Map<Scenario, Set<String>> pairs = Maps.toMap(lives, Features::planned);
    pairs.values().forEach(drawn::addAll);
    Set<String> done = new TreeSet<>();
    lastOperations.forEach(done::addAll);
    return pairs.entrySet().stream()
        .map(life -> rate(life.getKey(), life.getValue(), done))
        .sorted(
            Comparator.comparingLong(Candidate::essentials)
                .thenComparingDouble(Candidate::worth)
                .reversed())
        .map(Candidate::life)
        .filter(canRun)
        .limit(1)
        .map(this::trial)
        .toList();
  }

  private record Candidate(Scenario life, long essentials, double worth) {}

  private Candidate rate(Scenario life, Set<String> pairs, Set<String> done) {
    Set<String> added = Sets.difference(operations(pairs), done);
    return new Candidate(
        life,
        ESSENTIAL.stream()
            .filter(
                group -> Collections.disjoint(group, done) && !Collections.disjoint(group, added))
            .count(),
        (novelty(pairs) + PAIRS_PER_OPERATION * added.size()) / nodes(life));
  }

  private static Set<String> operations(Set<String> pairs) {
    return pairs.stream()
        .map(pair -> Splitter.on(Features.AND).splitToList(pair).getLast())
        .collect(Collectors.toSet());
  }

  /** A pair that was planned in vain counts less each time. */
  private double novelty(Set<String> pairs) {
    return pairs.stream()
        .mapToDouble(pair -> known.contains(pair) ? 0 : Math.pow(0.25, tried.count(pair)))
        .sum();
  }

  private Explorer.Trial trial(Scenario life) {
    Features features = new Features(life);
    recent.add(features);
    Set<String> planned = Features.planned(life);
    tried.addAll(planned);
    lastOperations.add(operations(planned));
    return new Explorer.Trial(life, features, () -> met.addAll(features.met()));
  }

  @Override
  public String coverage() {
    return met.size() + " of " + Sets.union(drawn, met).size() + " pairs of features";
  }

  /**
   * Returns the lines of a report that lists, for each operation, the features that it has met and
   * those that it has not.
   */
  public List<String> pairs() {
    List<String> lines = new ArrayList<>();
    list("Not covered", Sets.difference(drawn, met), lines);
    list("Covered", met, lines);
    return lines;
  }

  private static void list(String title, Set<String> pairs, List<String> lines) {
    Map<String, String> rows = new TreeMap<>();
    pairs.stream()
        .map(Splitter.on(Features.AND)::splitToList)
        .forEach(pair -> rows.merge(pair.getLast(), pair.getFirst(), (a, b) -> a + ", " + b));
    lines.add(title);
    rows.forEach((operation, features) -> lines.add("  " + operation + ": " + features));
  }

  /** The cost of a life grows with its nodes. */
  private static int nodes(Scenario life) {
    return Math.max(Defaults.GOVERNORS, LifeModel.of(life, life.life().size()).places.size());
  }
}

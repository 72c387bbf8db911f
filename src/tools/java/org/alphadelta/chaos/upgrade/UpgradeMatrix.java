package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;

/**
 * The crash matrix of an upgrade: every fault at every point that a run without faults has passed.
 */
final class UpgradeMatrix {
  /** What a node does again and again is failed twice. */
  private static final int MOST_OCCURRENCES = 2;

  /** A case is mostly two starts of a process, and a start keeps one processor busy. */
  private final Semaphore places = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

  private final Path directory;
  private final String matching;
  private final Consumer<String> talk;

  /** {@code matching}: part of the description of each case; empty for all. */
  UpgradeMatrix(Path directory, String matching, Consumer<String> talk) {
    this.directory = directory;
    this.matching = matching;
    this.talk = talk;
  }

  /** Runs as many cases at most, chosen by the seed; one whose point is not reached is none. */
  UpgradeMatrixResult run(long seed, int most) throws IOException {
    long began = System.nanoTime();
    try (UpgradeNetwork network = UpgradeNetwork.found(directory.resolve("upgrade"), talk);
        SingleValidatorUpgrade voting =
            SingleValidatorUpgrade.beforeVote(directory.resolve("vote"));
        SingleValidatorUpgrade leaving =
            SingleValidatorUpgrade.beforeHandover(directory.resolve("handover"))) {
      Map<UpgradeCase.Start, UpgradeTrial> trials = new EnumMap<>(UpgradeCase.Start.class);
      for (UpgradeCase.Start start : UpgradeCase.Start.values()) {
        trials.put(
            start,
            switch (start) {
              case BEFORE_ACTIVATION, BEFORE_GENESIS -> network.trial(start);
              case BEFORE_VOTE -> voting.trial();
              case BEFORE_HANDOVER -> leaving.trial();
            });
      }
      List<UpgradeCase> all =
          inTurn(cases(sideBySide(trials, (start, trial) -> trial.points())), seed);
      talk.accept(all.size() + " cases");
      UpgradeMatrixResult verdict = new UpgradeMatrixResult(all.size());
      sideBySide(
              trials,
              (start, trial) ->
                  run(
                      trial,
                      all.stream().filter(one -> one.start() == start).toList(),
                      all.stream().limit(most).filter(one -> one.start() == start).count()))
          .values()
          .forEach(outcomes -> outcomes.forEach(verdict::add));
      verdict.ended((System.nanoTime() - began) / 1e9);
      return verdict;
    }
  }

  /** Runs cases of one node until so many have come to their points. */
  private Map<UpgradeCase, UpgradeTrial.Outcome> run(
      UpgradeTrial trial, List<UpgradeCase> cases, long most) {
    Map<UpgradeCase, UpgradeTrial.Outcome> outcomes = new LinkedHashMap<>();
    for (int i = 0; i < cases.size() && outcomes.size() < most; i++) {
      UpgradeCase one = cases.get(i);
      UpgradeTrial.Outcome outcome = inPlace(() -> trial.run(one));
      talk.accept(sentence(one, outcome));
      if (outcome.reached() || outcome.problem().isPresent()) {
        outcomes.put(one, outcome);
      }
    }
    return outcomes;
  }

  private <T> T inPlace(Supplier<T> work) {
    places.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      places.release();
    }
  }

  /** Each node has a thread, so that none waits for a case of another one while a place is free. */
  private static <T> Map<UpgradeCase.Start, T> sideBySide(
      Map<UpgradeCase.Start, UpgradeTrial> trials,
      BiFunction<UpgradeCase.Start, UpgradeTrial, T> work) {
    Map<UpgradeCase.Start, CompletableFuture<T>> begun = new EnumMap<>(UpgradeCase.Start.class);
    try (ExecutorService threads = Executors.newFixedThreadPool(trials.size())) {
      trials.forEach(
          (start, trial) ->
              begun.put(
                  start, CompletableFuture.supplyAsync(() -> work.apply(start, trial), threads)));
    }
    Map<UpgradeCase.Start, T> results = new EnumMap<>(UpgradeCase.Start.class);
    begun.forEach((start, result) -> results.put(start, result.join()));
    return results;
  }

  /**
   * The starts take turns, and so do the faults of each, in an order by the seed: a few cases have
   * the rare faults too. Not shuffled: actors come to their points in another order each time.
   */
  static List<UpgradeCase> inTurn(List<UpgradeCase> all, long seed) {
    List<UpgradeCase> bySeed =
        all.stream()
            .sorted(Comparator.comparingLong(one -> new Random(seed ^ one.hash()).nextLong()))
            .toList();
    List<UpgradeCase> byFault = inTurn(bySeed, one -> List.of(one.start(), one.fault()));
    return inTurn(
        byFault.stream().sorted(Comparator.comparing(UpgradeCase::start)).toList(),
        UpgradeCase::start);
  }

  /** The first of each group, then the second of each; otherwise in the given order. */
  private static List<UpgradeCase> inTurn(List<UpgradeCase> cases, Function<UpgradeCase, ?> group) {
    Map<Object, Integer> turns = new HashMap<>();
    Map<UpgradeCase, Integer> turn = new HashMap<>();
    cases.forEach(one -> turn.put(one, turns.merge(group.apply(one), 1, Integer::sum)));
    return cases.stream().sorted(Comparator.comparing(one -> turn.getOrDefault(one, 0))).toList();
  }

  private List<UpgradeCase> cases(Map<UpgradeCase.Start, List<FaultPoint>> passed) {
    List<UpgradeCase> cases = new ArrayList<>();
    List<FaultPoint> known = new ArrayList<>();
    for (Map.Entry<UpgradeCase.Start, List<FaultPoint>> start : passed.entrySet()) {
      List<FaultPoint> points = new ArrayList<>(start.getValue());
      points.removeIf(point -> point.occurrence() > MOST_OCCURRENCES);
      points.removeAll(known);
      known.addAll(points);
      for (FaultPoint point : points) {
        for (InjectedFault fault : InjectedFault.values()) {
          cases.add(new UpgradeCase(start.getKey(), fault, point));
        }
      }
    }
    requireEveryStep(known);
    cases.removeIf(one -> !one.isPossible() || !one.toString().contains(matching));
    return cases;
  }

  /** A new step that no run comes to would have no case. The first has no event of its own. */
  static void requireEveryStep(List<FaultPoint> passed) {
    List<UpgradeStep> missing =
        Stream.of(UpgradeStep.values())
            .skip(1)
            .filter(
                step ->
                    passed.stream()
                        .noneMatch(
                            point ->
                                point.isEvent()
                                    && point.place().startsWith("succession." + step + ".")))
            .toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException("found no run that passes the steps " + missing);
    }
  }

  private static String sentence(UpgradeCase one, UpgradeTrial.Outcome outcome) {
    String how = !outcome.reached() ? "not reached" : outcome.blocked() ? "blocked, then ok" : "ok";
    return String.format(
        Locale.ROOT,
        "%5.1f s  %s",
        outcome.seconds(),
        outcome
            .problem()
            .map(what -> "FAILED " + what)
            .orElse(one + ": " + how + (outcome.fromFirstHome() ? ", from the first home" : "")));
  }
}

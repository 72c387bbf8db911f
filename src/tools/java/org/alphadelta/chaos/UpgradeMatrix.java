package org.alphadelta.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The crash matrix of an upgrade: every fault at every point that a run without faults has passed.
 */
final class UpgradeMatrix {
  /** What a node does again and again is failed twice. */
  private static final int MOST_OCCURRENCES = 2;

  /** A case is mostly two starts of a process, and a start keeps one processor busy. */
  private static final int AT_ONCE =
      Math.min(UpgradeCase.Start.values().length, Runtime.getRuntime().availableProcessors());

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
        VoteNetwork voting = VoteNetwork.found(directory.resolve("vote"))) {
      Map<UpgradeCase.Start, UpgradeTrial> trials = new EnumMap<>(UpgradeCase.Start.class);
      for (UpgradeCase.Start start : UpgradeCase.Start.values()) {
        trials.put(
            start,
            switch (start) {
              case BEFORE_ACTIVATION, BEFORE_GENESIS -> network.trial(start);
              case BEFORE_VOTE -> voting.trial();
            });
      }
      List<UpgradeCase> all = cases(trials);
      talk.accept(all.size() + " cases");
      UpgradeMatrixResult verdict = new UpgradeMatrixResult(all.size());
      Queue<UpgradeCase> waiting = new ConcurrentLinkedQueue<>(inTurn(all, seed));
      try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
        Stream.generate(
                () -> CompletableFuture.runAsync(() -> next(waiting, trials, verdict), threads))
            .limit(Math.min(most, all.size()))
            .toList()
            .forEach(CompletableFuture::join);
      }
      verdict.ended((System.nanoTime() - began) / 1e9);
      return verdict;
    }
  }

  /** Runs waiting cases until one comes to its point. */
  private void next(
      Queue<UpgradeCase> waiting,
      Map<UpgradeCase.Start, UpgradeTrial> trials,
      UpgradeMatrixResult verdict) {
    for (UpgradeCase one = waiting.poll(); one != null; one = waiting.poll()) {
      UpgradeTrial.Outcome outcome = Objects.requireNonNull(trials.get(one.start())).run(one);
      talk.accept(sentence(one, outcome));
      if (outcome.reached() || outcome.problem().isPresent()) {
        verdict.add(one, outcome);
        return;
      }
    }
  }

  /**
   * The starts take turns, each in an order by the seed. Not shuffled: actors come to their points
   * in another order each time.
   */
  static List<UpgradeCase> inTurn(List<UpgradeCase> all, long seed) {
    Map<UpgradeCase.Start, Integer> turns = new EnumMap<>(UpgradeCase.Start.class);
    Map<UpgradeCase, Integer> turn = new HashMap<>();
    all.stream()
        .sorted(Comparator.comparingLong(one -> new Random(seed ^ one.hash()).nextLong()))
        .forEach(one -> turn.put(one, turns.merge(one.start(), 1, Integer::sum)));
    return all.stream()
        .sorted(
            Comparator.comparing((UpgradeCase one) -> turn.getOrDefault(one, 0))
                .thenComparing(UpgradeCase::start))
        .toList();
  }

  private List<UpgradeCase> cases(Map<UpgradeCase.Start, UpgradeTrial> trials) {
    List<UpgradeCase> cases = new ArrayList<>();
    List<FaultPoint> known = new ArrayList<>();
    for (Map.Entry<UpgradeCase.Start, UpgradeTrial> start : trials.entrySet()) {
      List<FaultPoint> points = new ArrayList<>(start.getValue().points());
      points.removeIf(point -> point.occurrence() > MOST_OCCURRENCES);
      points.removeAll(known);
      known.addAll(points);
      for (FaultPoint point : points) {
        for (InjectedFault fault : InjectedFault.values()) {
          cases.add(new UpgradeCase(start.getKey(), fault, point));
        }
      }
    }
    cases.removeIf(one -> !one.isPossible() || !one.toString().contains(matching));
    return cases;
  }

  private static String sentence(UpgradeCase one, UpgradeTrial.Outcome outcome) {
    String how = !outcome.reached() ? "not reached" : outcome.blocked() ? "blocked, then ok" : "ok";
    return String.format(
        Locale.ROOT,
        "%5.1f s  %s",
        outcome.seconds(),
        outcome.problem().map(what -> "FAILED " + what).orElse(one + ": " + how));
  }
}

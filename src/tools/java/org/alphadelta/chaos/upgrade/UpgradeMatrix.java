package org.alphadelta.chaos.upgrade;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Maps;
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
import org.alphadelta.chaos.upgrade.UpgradeCase.Start;
import org.alphadelta.chaos.upgrade.UpgradeTrial.Outcome;
import org.alphadelta.core.chain.ChainKind;

/**
 * Tests that a node survives faults during an upgrade. A first run without faults records every
 * file change and journal write ({@link FaultPoint}). Further runs then inject each kind of fault
 * at each of these points.
 */
final class UpgradeMatrix {
  /**
   * If a node repeats the same disk or journal operation during an upgrade, faults are injected
   * only at this many of its first occurrences.
   */
  private static final int MAX_OCCURRENCES = 2;

  /**
   * Limits the fault tests that run in parallel to the number of cores. A test spends most of its
   * time starting node processes, which keeps one core busy.
   */
  private final Semaphore cores = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

  private final Path directory;
  private final String matching;
  private final Consumer<String> log;

  /**
   * Creates a set of fault tests, limited to the tests whose description contains {@code matching}.
   */
  UpgradeMatrix(Path directory, String matching, Consumer<String> log) {
    this.directory = directory;
    this.matching = matching;
    this.log = log;
  }

  /**
   * Runs up to {@code most} fault tests, chosen by the seed. A test does not count if the node
   * never reaches the point at which the fault would be injected.
   */
  UpgradeMatrixResult run(long seed, int most) throws IOException {
    long began = System.nanoTime();
    try (UpgradeNetwork network = UpgradeNetwork.found(directory.resolve("upgrade"), log);
        SingleValidatorUpgrade voting =
            SingleValidatorUpgrade.beforeVote(directory.resolve("vote"));
        SingleValidatorUpgrade leaving =
            SingleValidatorUpgrade.beforeHandover(directory.resolve("handover"))) {
      Map<Start, UpgradeTrial> trials = new EnumMap<>(Start.class);
      trials.put(Start.BEFORE_ACTIVATION, network.victimTrial());
      trials.put(Start.BEFORE_GENESIS, network.newcomerTrial());
      trials.put(Start.BEFORE_VOTE, voting.trial());
      trials.put(Start.BEFORE_HANDOVER, leaving.trial());
      List<UpgradeCase> all =
          roundRobin(cases(inParallel(trials, (start, trial) -> trial.points())), seed);
      log.accept(all.size() + " cases");
      Map<UpgradeCase, Outcome> outcomes = new LinkedHashMap<>();
      inParallel(
              trials,
              (start, trial) ->
                  run(
                      trial,
                      all.stream().filter(one -> one.start() == start).toList(),
                      all.stream().limit(most).filter(one -> one.start() == start).count()))
          .values()
          .forEach(outcomes::putAll);
      return UpgradeMatrixResult.of(all.size(), outcomes, (System.nanoTime() - began) / 1e9);
    }
  }

  /** Runs fault tests on one node until {@code most} of them have actually injected their fault. */
  private Map<UpgradeCase, Outcome> run(UpgradeTrial trial, List<UpgradeCase> cases, long most) {
    Map<UpgradeCase, Outcome> outcomes = new LinkedHashMap<>();
    for (int i = 0; i < cases.size() && outcomes.size() < most; i++) {
      UpgradeCase one = cases.get(i);
      Outcome outcome = onFreeCore(() -> trial.run(one));
      log.accept(sentence(one, outcome));
      if (outcome.reached() || outcome.problem().isPresent()) {
        outcomes.put(one, outcome);
      }
    }
    return outcomes;
  }

  private <T> T onFreeCore(Supplier<T> work) {
    cores.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      cores.release();
    }
  }

  /**
   * Applies {@code work} to each node under test, with one thread per node. While one node's test
   * is waiting, another can use the CPU.
   */
  private static <T> Map<Start, T> inParallel(
      Map<Start, UpgradeTrial> trials, BiFunction<Start, UpgradeTrial, T> work) {
    Map<Start, CompletableFuture<T>> begun = new EnumMap<>(Start.class);
    try (ExecutorService threads = Executors.newFixedThreadPool(trials.size())) {
      trials.forEach(
          (start, trial) ->
              begun.put(
                  start, CompletableFuture.supplyAsync(() -> work.apply(start, trial), threads)));
    }
    return new EnumMap<>(Maps.transformValues(begun, CompletableFuture::join));
  }

  /**
   * Orders the fault tests round-robin over initial states and kinds of fault, so that even a short
   * run includes rare faults. Within each group, tests are sorted by a seeded hash. A shuffle would
   * not be repeatable, because the input order varies between runs.
   */
  static List<UpgradeCase> roundRobin(List<UpgradeCase> all, long seed) {
    List<UpgradeCase> bySeed =
        all.stream()
            .sorted(Comparator.comparingLong(one -> new Random(seed ^ one.hash()).nextLong()))
            .toList();
    List<UpgradeCase> byFault = roundRobin(bySeed, one -> List.of(one.start(), one.fault()));
    return roundRobin(
        byFault.stream().sorted(Comparator.comparing(UpgradeCase::start)).toList(),
        UpgradeCase::start);
  }

  /**
   * Groups the test cases by {@code group} and interleaves the groups round-robin. The order within
   * each group is kept.
   */
  private static List<UpgradeCase> roundRobin(
      List<UpgradeCase> cases, Function<UpgradeCase, ?> group) {
    Map<Object, Integer> turns = new HashMap<>();
    Map<UpgradeCase, Integer> turn = new HashMap<>();
    cases.forEach(one -> turn.put(one, turns.merge(group.apply(one), 1, Integer::sum)));
    return cases.stream().sorted(Comparator.comparing(one -> turn.getOrDefault(one, 0))).toList();
  }

  private List<UpgradeCase> cases(Map<Start, List<FaultPoint>> passed) {
    List<UpgradeCase> cases = new ArrayList<>();
    List<FaultPoint> known = new ArrayList<>();
    for (Map.Entry<Start, List<FaultPoint>> start : passed.entrySet()) {
      List<FaultPoint> points = new ArrayList<>(start.getValue());
      points.removeIf(point -> point.occurrence() > MAX_OCCURRENCES);
      points.removeAll(known);
      known.addAll(points);
      for (FaultPoint point : points) {
        for (InjectedFault fault : InjectedFault.values()) {
          cases.add(new UpgradeCase(start.getKey(), fault, point));
        }
      }
    }
    requireEveryStep(known);
    requireEveryCopy(known);
    cases.removeIf(one -> !one.isPossible() || !one.toString().contains(matching));
    return cases;
  }

  /**
   * Checks that the runs without faults have together covered every {@link UpgradeStep}, and throws
   * otherwise. Faults are injected only at points that those runs passed, so a missing step would
   * go untested. The first step is exempt, because it writes no journal event by which it could be
   * recognized.
   */
  static void requireEveryStep(List<FaultPoint> passed) {
    List<String> events =
        passed.stream().filter(FaultPoint::isEvent).map(FaultPoint::place).toList();
    List<UpgradeStep> missing =
        Stream.of(UpgradeStep.values())
            .skip(1)
            .filter(
                step -> events.stream().noneMatch(e -> e.startsWith("succession." + step + ".")))
            .toList();
    checkState(missing.isEmpty(), "no run passes the upgrade steps %s", missing);
  }

  /**
   * Checks that the runs without faults have passed, for both chains, a batch of the early copy of
   * the accounts, and the rename that comes between the complete copy and the opening of the chain.
   */
  static void requireEveryCopy(List<FaultPoint> passed) {
    List<FaultPoint> missing = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      String copy = "chains/" + kind.label() + ".staging";
      missing.add(new FaultPoint(FaultPoint.EARLY_COPY, "mkdirs", copy, 1));
      missing.add(new FaultPoint(FaultPoint.FINAL_COPY, "rename", copy, 1));
    }
    missing.removeAll(passed);
    checkState(missing.isEmpty(), "no run passes the points %s", missing);
  }

  private static String sentence(UpgradeCase one, Outcome outcome) {
    String how = !outcome.reached() ? "not reached" : outcome.blocked() ? "blocked, then ok" : "ok";
    String passed = one + ": " + how + (outcome.fromFirstHome() ? ", from the initial home" : "");
    String result = outcome.problem().map(what -> "FAILED " + what).orElse(passed);
    return String.format(Locale.ROOT, "%5.1f s  %s", outcome.seconds(), result);
  }
}

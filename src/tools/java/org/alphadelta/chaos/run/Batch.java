package org.alphadelta.chaos.run;

import com.google.common.base.Stopwatch;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The runs of one command: scenarios, seeds and modes. Simulations of whole nodes go first, side by
 * side in warm {@link Simulators}. The others follow one at a time, because real processes need the
 * machine for themselves.
 *
 * <p>Several runs each get a directory inside the batch's own. To save disk space, a scenario keeps
 * the files of only a few runs with each verdict in each mode.
 */
public final class Batch {
  private static final int KEPT_OTHER_RUNS = 3;

  /**
   * One run to make.
   *
   * @param source the name or file by which {@code adn chaos run} finds the scenario
   * @param search precedes the run. If it finds a scenario that is not valid, that one runs
   *     instead.
   */
  public record Job(String source, Scenario scenario, Mode mode, Optional<EngineSearch> search) {
    public Job(String source, Scenario scenario, Mode mode) {
      this(source, scenario, mode, Optional.empty());
    }
  }

  /** A finished job. {@code took} is wall time. */
  public record Run(Outcome outcome, Duration took) {}

  /**
   * How to run.
   *
   * @param workers how many simulations of whole nodes run at once. With 1, they run in this JVM.
   * @param failFast whether no run begins after one that is not valid
   * @param keepsValidRuns whether each scenario keeps the files of one valid run. A single job then
   *     uses the batch's directory itself.
   */
  public record Options(int workers, boolean failFast, boolean keepsValidRuns) {}

  /** Follows the runs. Several threads may call it at once. */
  public interface Observer {
    Observer SILENT = new Observer() {};

    /**
     * Returns the reader of the run's history. Of a simulation of whole nodes, it gets only a part.
     */
    default Consumer<Entry> onStart(Job job, Path directory) {
      return entry -> {};
    }

    /** Receives a line for each thing that an operator would notice. */
    default void onNote(Job job, String note) {}

    default void onEnd(Job job, Run run) {}
  }

  private final ChaosCatalog catalog;
  private final RunDirectory directory;
  private final List<Job> jobs;
  private final Options options;
  private final BooleanSupplier interrupted;
  private final Set<Path> places = new HashSet<>();

  /** The finished runs, by the index of their job. */
  private final Map<Integer, Run> finished = new TreeMap<>();

  /** The runs that have kept their files. */
  private final List<Outcome> kept = new ArrayList<>();

  private volatile boolean isAborted;
  private Duration took = Duration.ZERO;

  /**
   * There must be at least one job. {@code interrupted} ends the present runs, and begins no more.
   */
  public Batch(
      ChaosCatalog catalog,
      RunDirectory directory,
      List<Job> jobs,
      Options options,
      BooleanSupplier interrupted) {
    this.catalog = catalog;
    this.directory = directory;
    this.jobs = List.copyOf(jobs);
    this.options = options;
    this.interrupted = interrupted;
  }

  /**
   * Runs the jobs, which begin in the order of their list. If one of several cannot be run, for
   * example because SoftHSM is missing, its verdict is unknown.
   *
   * @throws OperatorError if the only job cannot be run
   */
  public void run(Observer observer) throws IOException {
    Stopwatch watch = Stopwatch.createStarted();
    Queue<Integer> simulated = new ConcurrentLinkedQueue<>();
    Queue<Integer> others = new ConcurrentLinkedQueue<>();
    for (int i = 0; i < jobs.size(); i++) {
      (jobs.get(i).mode() == Mode.SIM ? simulated : others).add(i);
    }
    int workers = Math.clamp(simulated.size(), 1, options.workers());
    try (Simulators simulators = new Simulators(workers)) {
      if (workers == 1) {
        runQueuedJobs(simulated, simulators, observer);
      } else {
        runJobsInParallel(simulated, simulators, observer);
      }
    }
    runQueuedJobs(others, new Simulators(1), observer);
    took = watch.elapsed();
  }

  private void runJobsInParallel(Queue<Integer> waiting, Simulators simulators, Observer observer)
      throws IOException {
    List<Future<?>> workers = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(simulators.count())) {
      for (int i = 0; i < simulators.count(); i++) {
        workers.add(
            threads.submit(
                () -> {
                  runQueuedJobs(waiting, simulators, observer);
                  return true;
                }));
      }
    }
    for (Future<?> worker : workers) {
      if (worker.state() == Future.State.FAILED) {
        Throwables.throwIfInstanceOf(worker.exceptionNow(), IOException.class);
        Throwables.throwIfUnchecked(worker.exceptionNow());
      }
    }
  }

  private void runQueuedJobs(Queue<Integer> waiting, Simulators simulators, Observer observer)
      throws IOException {
    for (Integer index = waiting.poll(); index != null && mayBegin(); index = waiting.poll()) {
      try {
        runJob(index, simulators, observer);
      } catch (IOException | RuntimeException | Error e) {
        isAborted = true;
        throw e;
      }
    }
  }

  /** The first run always begins, so that there is a result. */
  private synchronized boolean mayBegin() {
    return places.isEmpty()
        || !(isAborted
            || interrupted.getAsBoolean()
            || (options.failFast()
                && outcomes().stream().anyMatch(run -> run.verdict() != Verdict.VALID)));
  }

  private void runJob(int index, Simulators simulators, Observer observer) throws IOException {
    Stopwatch watch = Stopwatch.createStarted();
    Job job = jobs.get(index);
    RunDirectory place = RunDirectory.create(reserveDirectory(index));
    ScenarioRunner runner =
        new ScenarioRunner(
            catalog,
            observer.onStart(job, place.path()),
            () -> isAborted || interrupted.getAsBoolean(),
            note -> observer.onNote(job, note));
    Outcome outcome;
    try {
      Scenario scenario =
          job.search()
              .map(one -> one.findWorst(job.scenario(), catalog, options.workers(), interrupted))
              .orElse(job.scenario());
      Outcome recorded = runner.runAndRecord(scenario, job.mode(), place, simulators);
      outcome =
          tryReserveKeptRunSlot(recorded)
              ? runner.writeReports(recorded)
              : deleteRunFiles(job, recorded);
    } catch (OperatorError | IllegalStateException e) {
      if (isSingle()) {
        throw e;
      }
      Result result =
          new Result(Verdict.UNKNOWN, "It could not run: " + e.getMessage(), List.of(), List.of());
      outcome =
          new Outcome(job.scenario(), job.mode(), result, Optional.of(place), commandFor(job));
    }
    Run run = new Run(outcome, watch.elapsed());
    synchronized (this) {
      finished.put(index, run);
    }
    observer.onEnd(job, run);
  }

  private boolean isSingle() {
    return jobs.size() == 1 && options.keepsValidRuns();
  }

  private synchronized Path reserveDirectory(int index) {
    Job job = jobs.get(index);
    String name =
        job.scenario().name() + "-" + job.mode().label() + "-seed" + job.scenario().seed();
    Path place = isSingle() ? directory.path() : directory.path().resolve(name);
    return places.add(place) ? place : place.resolveSibling(name + "-" + index);
  }

  private synchronized boolean tryReserveKeptRunSlot(Outcome run) {
    int most = run.verdict() != Verdict.VALID ? KEPT_OTHER_RUNS : options.keepsValidRuns() ? 1 : 0;
    return kept.stream().filter(other -> haveSameScenarioModeAndVerdict(run, other)).count() < most
        && kept.add(run);
  }

  private static boolean haveSameScenarioModeAndVerdict(Outcome one, Outcome other) {
    return one.mode() == other.mode()
        && one.verdict() == other.verdict()
        && one.scenario().withSeed(other.scenario().seed()).equals(other.scenario());
  }

  private Outcome deleteRunFiles(Job job, Outcome run) throws IOException {
    Directories.delete(run.directory().orElseThrow().path());
    return new Outcome(run.scenario(), run.mode(), run.result(), Optional.empty(), commandFor(job));
  }

  private String commandFor(Job job) {
    String seed = Long.toString(job.scenario().seed());
    return ShellLine.chaos(
        List.of("run", job.source(), "--seed", seed, "--on", job.mode().label()), catalog.given());
  }

  /** Returns the finished runs, in the order of their jobs. */
  public synchronized List<Outcome> outcomes() {
    return finished.values().stream().map(Run::outcome).toList();
  }

  /** Returns one invalid simulated run of each scenario, with its files. */
  public List<Outcome> findRunsToShrink() {
    List<Outcome> found = new ArrayList<>();
    for (Outcome run : outcomes()) {
      if (run.verdict() == Verdict.INVALID
          && run.mode() != Mode.REAL
          && run.directory().isPresent()
          && found.stream().noneMatch(other -> haveSameScenarioModeAndVerdict(run, other))) {
        found.add(run);
      }
    }
    return found;
  }

  private synchronized List<Job> jobsNotRun() {
    return IntStream.range(0, jobs.size())
        .filter(index -> !finished.containsKey(index))
        .mapToObj(jobs::get)
        .toList();
  }

  /** Returns the first run with the worst verdict, among those that have their files if any has. */
  private static Outcome worst(List<Outcome> runs) {
    return runs.stream()
        .max(
            Comparator.comparing(Outcome::verdict)
                .thenComparing(run -> run.directory().isPresent()))
        .orElseThrow();
  }

  /** Returns a sentence for each real run whose verdict is not that of its simulation before. */
  static List<String> describeSimVersusRealMismatches(List<Outcome> runs) {
    List<String> sentences = new ArrayList<>();
    for (int i = 1; i < runs.size(); i++) {
      Outcome simulated = runs.get(i - 1);
      Outcome real = runs.get(i);
      if (simulated.mode() != Mode.REAL
          && real.mode() == Mode.REAL
          && simulated.scenario().equals(real.scenario())
          && simulated.verdict() != real.verdict()) {
        sentences.add(
            "The verdicts differ: %s with seed %s is %s in the simulator, but %s on real processes."
                .formatted(
                    real.scenario().name(),
                    real.scenario().seed(),
                    simulated.verdict().label(),
                    real.verdict().label()));
      }
    }
    return sentences;
  }

  static int exitCode(List<Outcome> runs) {
    return describeSimVersusRealMismatches(runs).isEmpty()
        ? Outcome.exitCode(worst(runs).verdict())
        : ExitCode.NO;
  }

  /** Returns the code of the worst verdict. A batch that was cut short is at best unknown. */
  public int exitCode() {
    // A run that was interrupted is unknown, which is no disagreement with its simulation.
    int code =
        interrupted.getAsBoolean()
            ? Outcome.exitCode(worst(outcomes()).verdict())
            : exitCode(outcomes());
    return code == ExitCode.DONE && !jobsNotRun().isEmpty() ? ExitCode.CANNOT_TELL : code;
  }

  /**
   * Returns the worst run's result, with all results under {@code runs}. For several runs, also
   * writes it and a JUnit file into the batch's directory.
   */
  public synchronized ObjectNode writeResults() throws IOException {
    ObjectNode json = worst(outcomes()).toJson();
    if (exitCode() == ExitCode.CANNOT_TELL && exitCode(outcomes()) == ExitCode.DONE) {
      json.put("verdict", Verdict.UNKNOWN.label())
          .put("summary", "The command was interrupted before all runs had begun.");
    }
    ArrayNode disagreements = json.putArray("disagreements");
    if (!interrupted.getAsBoolean()) {
      describeSimVersusRealMismatches(outcomes()).forEach(disagreements::add);
    }
    ArrayNode all = json.putArray("runs");
    finished
        .values()
        .forEach(run -> all.add(run.outcome().toJson().put("wall_millis", run.took().toMillis())));
    ArrayNode left = json.putArray("not_run");
    jobsNotRun()
        .forEach(
            job ->
                left.addObject()
                    .put("scenario", job.scenario().name())
                    .put("mode", job.mode().label())
                    .put("seed", job.scenario().seed()));
    json.put("wall_millis", took.toMillis()).put("junit", directory.junit().toString());
    if (!isSingle()) {
      Files.writeString(directory.result(), json.toPrettyString() + "\n");
      Files.writeString(
          directory.junit(), JunitFile.of(List.copyOf(finished.values()), jobsNotRun()));
    }
    return json;
  }
}

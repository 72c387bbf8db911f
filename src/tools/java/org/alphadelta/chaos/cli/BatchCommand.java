package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.run.Batch;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.Simulators;
import org.alphadelta.chaos.scenario.Mode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Base class of the commands that run a {@link Batch}. */
abstract class BatchCommand extends ChaosCommand {
  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty directory for the results (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description =
          "How many simulations of whole nodes run at once, each in a JVM of its own (default: one for each core and 4 GiB of memory).")
  private Optional<Integer> workers = Optional.empty();

  @Option(names = "--fail-fast", description = "Begin no further run after one that is not valid.")
  private boolean failFast;

  @Mixin private final DetailsOption details = new DetailsOption();

  /** Is called after the last run and before the result is printed. It does nothing by default. */
  void afterRuns(Batch batch, ScenarioRunner runner, RunProgress progress) throws IOException {}

  /**
   * Runs the jobs, prints their result, and returns the exit code.
   *
   * @param name names the directory, unless the user has given one
   */
  final int runBatch(
      ChaosCatalog catalog, List<Batch.Job> jobs, String name, boolean keepsValidRuns)
      throws IOException {
    require(workers.orElse(1) > 0, "--jobs must be at least 1.");
    RunDirectory directory = RunDirectory.create(out, name);
    Batch.Options options =
        new Batch.Options(workers.orElseGet(Simulators::maxWorkers), failFast, keepsValidRuns);
    try (Interruption interruption = new Interruption()) {
      Batch batch = new Batch(catalog, directory, jobs, options, interruption);
      try (RunProgress progress = startProgressDisplay()) {
        batch.run(new Announcer(progress, jobs.size()));
        if (interruption.getAsBoolean()) {
          progress.printNote("Interrupted. The results so far are in " + directory.path() + ".");
        } else {
          afterRuns(
              batch,
              new ScenarioRunner(catalog, entry -> {}, interruption, progress::printNote),
              progress);
        }
      }
      JsonNode json = batch.writeResults();
      print(BatchText.formatLines(json, details.isOn()), json);
      return batch.exitCode();
    }
  }

  /** Prints the notes of a single run, and of several runs only their verdicts. */
  private static final class Announcer implements Batch.Observer {
    private final RunProgress progress;
    private final int total;
    private final Map<Batch.Job, RunProgress.Watch> watches = new IdentityHashMap<>();
    private int ended;

    Announcer(RunProgress progress, int total) {
      this.progress = progress;
      this.total = total;
    }

    @Override
    public synchronized Consumer<Entry> onStart(Batch.Job job, Path directory) {
      if (job.mode() == Mode.REAL) {
        progress.printNote(
            "Running %s on real processes, in %s.".formatted(job.scenario().name(), directory));
      }
      RunProgress.Watch watch = progress.startShowingRun(job.scenario().name(), job.scenario());
      watches.put(job, watch);
      return watch;
    }

    @Override
    public void onNote(Batch.Job job, String note) {
      if (total == 1 || job.mode() == Mode.REAL) {
        progress.printNote(note);
      }
    }

    @Override
    public synchronized void onEnd(Batch.Job job, Batch.Run run) {
      Objects.requireNonNull(watches.remove(job)).close();
      if (total > 1) {
        progress.printNote(
            "[" + ++ended + "/" + total + "] " + ResultText.headline(run.outcome().toJson()));
      }
    }
  }
}

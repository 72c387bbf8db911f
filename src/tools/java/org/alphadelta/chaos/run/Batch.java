package org.alphadelta.chaos.run;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;

/**
 * The runs of one command: scenarios, seeds and modes. A single run uses the batch's directory, and
 * several runs each get a directory inside it.
 *
 * <p>To save disk space, a scenario keeps the files of only a few runs with each verdict in each
 * mode. The others keep just their scenario file, from which they can be run again.
 */
public final class Batch {
  private static final int KEPT_VALID_RUNS = 1;
  private static final int KEPT_OTHER_RUNS = 3;

  private final ScenarioRunner runner;
  private final RunDirectory directory;
  private final boolean single;
  private final List<Outcome> runs = new ArrayList<>();

  public Batch(ScenarioRunner runner, RunDirectory directory, boolean single) {
    this.runner = runner;
    this.directory = directory;
    this.single = single;
  }

  /** Returns the directory that the next run of this scenario will use. */
  public Path place(Scenario scenario, Mode mode) {
    String name = scenario.name() + "-" + mode.label() + "-seed" + scenario.seed();
    Path place = directory.path().resolve(name);
    return single
        ? directory.path()
        : Files.exists(place) ? place.resolveSibling(name + "-" + runs.size()) : place;
  }

  public Outcome run(Scenario scenario, Mode mode) throws IOException {
    Outcome recorded = runner.record(scenario, mode, RunDirectory.create(place(scenario, mode)));
    Outcome run = isKept(recorded) ? runner.write(recorded) : discard(recorded);
    runs.add(run);
    return run;
  }

  /** Returns how many runs of the same scenario so far have had this mode and verdict. */
  public long countLike(Outcome run) {
    return runs.stream()
        .filter(other -> other.mode() == run.mode() && other.verdict() == run.verdict())
        .filter(other -> other.scenario().withSeed(run.scenario().seed()).equals(run.scenario()))
        .count();
  }

  private boolean isKept(Outcome run) {
    return countLike(run) < (run.verdict() == Verdict.VALID ? KEPT_VALID_RUNS : KEPT_OTHER_RUNS);
  }

  private Outcome discard(Outcome run) throws IOException {
    RunDirectory place = run.directory().orElseThrow();
    Directories.delete(place.path());
    Files.createDirectory(place.path());
    Files.writeString(place.scenario(), ScenarioWriter.write(run.scenario()));
    List<String> again = List.of("run", place.scenario().toString(), "--on", run.mode().label());
    return new Outcome(
        run.scenario(),
        run.mode(),
        run.result(),
        Optional.empty(),
        ShellLine.chaos(again, runner.catalog().jars()));
  }

  public List<Outcome> runs() {
    return List.copyOf(runs);
  }

  /** Returns the first run with the worst verdict. Its files are always kept. */
  private static Outcome worst(List<Outcome> runs) {
    return runs.stream().max(Comparator.comparing(Outcome::verdict)).orElseThrow();
  }

  /** Returns a sentence for each real run whose verdict is not that of its simulation before. */
  static List<String> disagreements(List<Outcome> runs) {
    List<String> sentences = new ArrayList<>();
    for (int i = 1; i < runs.size(); i++) {
      Outcome simulated = runs.get(i - 1);
      Outcome real = runs.get(i);
      if (simulated.mode() != Mode.REAL
          && real.mode() == Mode.REAL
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
    return disagreements(runs).isEmpty() ? Outcome.exitCode(worst(runs).verdict()) : ExitCode.NO;
  }

  public int exitCode() {
    return exitCode(runs);
  }

  /**
   * Returns the worst run's result, with all results under {@code runs}. For several runs, also
   * writes it and a JUnit file into the batch's directory.
   */
  public ObjectNode finish() throws IOException {
    ObjectNode json = worst(runs).json();
    ArrayNode disagreements = json.putArray("disagreements");
    if (!runner.interrupted().getAsBoolean()) {
      disagreements(runs).forEach(disagreements::add);
    }
    ArrayNode all = json.putArray("runs");
    runs.forEach(run -> all.add(run.json()));
    if (!single) {
      Files.writeString(directory.result(), json.toPrettyString() + "\n");
      Files.writeString(directory.junit(), JunitFile.of(runs));
    }
    return json;
  }
}

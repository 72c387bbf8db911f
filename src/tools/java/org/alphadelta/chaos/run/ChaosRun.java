package org.alphadelta.chaos.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.operations.Operation;
import org.alphadelta.chaos.operations.UserOperation;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;

/**
 * Runs a scenario from a test, with JUnit or any other framework. It needs only the dependency
 * {@code org.alphadelta:adn-chaos}.
 *
 * <pre>{@code
 * ChaosRun.text("byzantine.v4 = [{ does = late-precommits }]")
 *     .with(LatePrecommits::new)
 *     .assertValid();
 * }</pre>
 *
 * <p>Instances are immutable. The defaults are those of {@code adn chaos run}. An error in the
 * scenario is thrown as an {@link OperatorError} that lists each problem with its line.
 */
public final class ChaosRun {
  private final ScenarioSource source;
  private final ChaosCatalog catalog;
  private final Optional<Mode> mode;
  private final OptionalLong seed;

  private ChaosRun(
      ScenarioSource source, ChaosCatalog catalog, Optional<Mode> mode, OptionalLong seed) {
    this.source = source;
    this.catalog = catalog;
    this.mode = mode;
    this.seed = seed;
  }

  private static ChaosRun of(ScenarioSource source) {
    return new ChaosRun(source, ChaosCatalog.builtIn(), Optional.empty(), OptionalLong.empty());
  }

  public static ChaosRun text(String scenario) {
    return of(new ScenarioSource("scenario", scenario));
  }

  public static ChaosRun file(Path scenario) {
    return of(ScenarioSource.file(scenario));
  }

  /** Starts from a scenario that {@code adn chaos list scenarios} shows. */
  public static ChaosRun shipped(String name) {
    return of(ScenarioSource.shipped(name));
  }

  public ChaosRun on(Mode other) {
    return new ChaosRun(source, catalog, Optional.of(other), seed);
  }

  public ChaosRun seed(long other) {
    return new ChaosRun(source, catalog, mode, OptionalLong.of(other));
  }

  /**
   * Adds a behaviour that the scenario can name. A real process does not call the factory. It loads
   * the class from the same jar or directory, and uses its public constructor without parameters.
   */
  public ChaosRun with(Supplier<? extends Behavior> behavior) {
    return and(
        new ChaosCatalog(Behaviors.NONE.and(behavior), List.of(), codeLocation(behavior.get())));
  }

  /**
   * Adds a property that is checked like the built-in ones. A simulation and a replay create their
   * own instance, with the public constructor without parameters. If {@link Extensions#canCreate}
   * rules that out, a simulation checks the property only afterwards, and the replay command says
   * what the class lacks.
   */
  public ChaosRun checking(Supplier<? extends Property> property) {
    Property sample = property.get();
    if (sample.getClass().getProtectionDomain().getCodeSource() == null) {
      // A proxy, for example, has no file that a replay could name.
      return and(new ChaosCatalog(Behaviors.NONE, List.of(property), List.of()));
    }
    List<Path> code = codeLocation(sample);
    List<Path> loaded = Extensions.canCreate(sample.getClass(), Property.class) ? code : List.of();
    return and(
        new ChaosCatalog(Behaviors.NONE, List.of(property), List.of(), List.of(), loaded, code));
  }

  /**
   * Adds an operation that a scenario can name. A simulated run creates its own instance of the
   * class.
   */
  public ChaosRun performing(Supplier<? extends Operation> operation) {
    Operation sample = operation.get();
    return and(
        new ChaosCatalog(
            Behaviors.NONE,
            List.of(),
            List.of(),
            List.of(UserOperation.of(sample)),
            codeLocation(sample),
            codeLocation(sample)));
  }

  /** Adds all behaviours and properties of a source file or a jar, as {@code --with} does. */
  public ChaosRun withJar(Path jar) {
    return new ChaosRun(source, catalog.withJars(List.of(jar)), mode, seed);
  }

  private ChaosRun and(ChaosCatalog more) {
    return new ChaosRun(source, catalog.and(more), mode, seed);
  }

  /** The folder of a test's class also holds those of all other tests. */
  private static List<Path> codeLocation(Object extension) {
    return List.of(Extensions.pathOf(extension.getClass()));
  }

  /** Runs the scenario into a new or empty directory, and returns any verdict. */
  public Outcome run(Path directory) {
    return run(scenario(), directory);
  }

  private Scenario scenario() {
    Scenario scenario = catalog.read(source, Set.of(catalog.chooseMode(source, mode)));
    return scenario.withSeed(seed.orElse(scenario.seed()));
  }

  private Outcome run(Scenario scenario, Path directory) {
    try {
      if (mode.equals(Optional.of(Mode.REAL))) {
        NetworkRun.requirePossible(scenario);
      }
      return ScenarioRunner.of(catalog)
          .run(scenario, catalog.chooseMode(source, mode), RunDirectory.create(directory));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asserts that every rule fires and every property holds. See {@link #assertVerdict}. */
  public Result assertValid() {
    return assertVerdict(Verdict.VALID);
  }

  /**
   * Runs the scenario in a temporary directory, which is kept only if the assertion fails.
   *
   * @throws AssertionError if the verdict is another one. Its message has the findings, the path of
   *     the report and the command that replays the run.
   */
  public Result assertVerdict(Verdict expected) {
    Scenario scenario = scenario();
    Path directory;
    try {
      directory = Files.createTempDirectory("adn-chaos-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Outcome outcome = run(scenario, directory);
    if (outcome.verdict() != expected) {
      throw new AssertionError(
          "Expected the verdict %s, but it is %s.\n%s"
              .formatted(
                  expected.label(),
                  outcome.verdict().label(),
                  String.join("\n", ResultText.lines(outcome.toJson()))));
    }
    Directories.delete(directory);
    return outcome.result();
  }
}

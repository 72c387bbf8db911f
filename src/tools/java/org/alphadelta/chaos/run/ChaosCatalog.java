package org.alphadelta.chaos.run;

import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.engine.Simulator;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.operations.Operation;
import org.alphadelta.chaos.operations.UserOperation;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.search.EngineRunner;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.chaos.workload.HotAccounts;
import org.alphadelta.chaos.workload.Mixed;
import org.alphadelta.chaos.workload.NewAccounts;
import org.alphadelta.chaos.workload.Workload;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.Ed25519;

/**
 * All behaviours, faults and properties of a run: those of adn, and the user's own.
 *
 * @param properties creates the user's properties, a new instance for each run
 * @param workloads creates the user's workloads
 * @param operations the user's operations
 * @param jars the absolute paths of the jars or class directories with the user's classes
 * @param given the absolute paths for {@code --with} that repeat this catalogue. They name the
 *     source files where {@code jars} has the directory into which those were compiled.
 */
public record ChaosCatalog(
    Behaviors behaviors,
    List<Supplier<? extends Property>> properties,
    List<Supplier<Workload>> workloads,
    List<OperationType> operations,
    List<Path> jars,
    List<Path> given) {
  public ChaosCatalog {
    properties = List.copyOf(properties);
    workloads = List.copyOf(workloads);
    operations = List.copyOf(operations);
    jars = List.copyOf(jars);
    given = List.copyOf(given);
  }

  public ChaosCatalog(
      Behaviors behaviors, List<Supplier<? extends Property>> properties, List<Path> jars) {
    this(behaviors, properties, List.of(), List.of(), jars, jars);
  }

  public static ChaosCatalog builtIn() {
    return new ChaosCatalog(
        Behaviors.consensusAttacks().and(Attacks.behaviors()), List.of(), List.of());
  }

  /**
   * Adds the behaviours and properties in these source files, jars or class directories.
   *
   * @throws OperatorError if one cannot be read or compiled, or if they contain neither
   */
  public ChaosCatalog withJars(List<Path> more) {
    if (more.isEmpty()) {
      return this;
    }
    ChaosCatalog found = loadFrom(SourceFiles.compileAmong(more), more);
    if (found.behaviors.entries().isEmpty()
        && found.properties.isEmpty()
        && found.workloads.isEmpty()
        && found.operations.isEmpty()) {
      throw OperatorError.usage(
          "No class in %s implements %s, %s, %s or %s. Give --with a .java file, a jar or a directory of classes."
              .formatted(
                  String.join(" or ", more.stream().map(Path::toString).toList()),
                  Behavior.class.getName(),
                  Operation.class.getName(),
                  Workload.class.getName(),
                  Property.class.getName()));
    }
    return and(found);
  }

  /** Returns the behaviours and properties in these jars, which may be none. */
  static ChaosCatalog loadFrom(List<Path> jars) {
    return loadFrom(jars, jars);
  }

  private static ChaosCatalog loadFrom(List<Path> jars, List<Path> given) {
    Extensions extensions = Extensions.of(jars);
    extensions.requireChosenAmong(
        List.of(Behavior.class, Operation.class, Workload.class, Property.class));
    return new ChaosCatalog(
        Behaviors.load(extensions),
        List.copyOf(extensions.find(Property.class)),
        extensions.find(Workload.class),
        extensions.find(Operation.class).stream()
            .map(Supplier::get)
            .map(UserOperation::of)
            .toList(),
        jars,
        given);
  }

  ChaosCatalog and(ChaosCatalog other) {
    return new ChaosCatalog(
        behaviors.and(other.behaviors),
        Stream.concat(properties.stream(), other.properties.stream()).toList(),
        Stream.concat(workloads.stream(), other.workloads.stream()).toList(),
        Stream.concat(operations.stream(), other.operations.stream()).toList(),
        joinPaths(jars, other.jars),
        joinPaths(given, other.given));
  }

  private static List<Path> joinPaths(List<Path> first, List<Path> second) {
    return Stream.concat(first.stream(), second.stream())
        .map(path -> path.toAbsolutePath().normalize())
        .distinct()
        .toList();
  }

  /** Returns everything that a scenario can name. */
  public Catalog names() {
    List<CatalogEntry> entries = new ArrayList<>(engineRunner().catalog().entries());
    for (Workload one : newWorkloads().toList()) {
      if (new Catalog(entries).find(one.name()).isPresent()) {
        throw OperatorError.usage(
            "The name '%s' of the workload %s is taken. Rename the class, or override name()."
                .formatted(one.name(), one.getClass().getName()));
      }
      entries.add(
          new CatalogEntry(
              one.name(),
              CatalogEntry.Category.WORKLOAD,
              one.description(),
              "",
              CatalogEntry.ON_NODES,
              List.of(),
              Set.of()));
    }
    for (CatalogEntry one : operations.stream().map(OperationType::entry).toList()) {
      if (new Catalog(entries).find(one.name()).isPresent()
          || !Behaviors.NAME.matcher(one.name()).matches()) {
        throw OperatorError.usage(
            "The name '%s' of your operation is taken or malformed. Rename the class: FooBar is called foo-bar."
                .formatted(one.name()));
      }
      entries.add(one);
    }
    return new Catalog(entries, operations);
  }

  Workload workload(String name) {
    return newWorkloads().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }

  private Stream<Workload> newWorkloads() {
    return Stream.concat(
        Stream.of(new Mixed(), new NewAccounts(), new HotAccounts()),
        workloads.stream().map(Supplier::get));
  }

  /**
   * Reads a scenario that is to run in these modes.
   *
   * @throws OperatorError with exit code 2, and a line for each error in the file or each part that
   *     a mode cannot run
   */
  public Scenario read(ScenarioSource source, Set<Mode> modes) {
    return ScenarioReader.read(
        source.name(), source.text(), names(), modes, ChaosCatalog::refusals);
  }

  /** Returns the modes that can run a scenario. */
  public Set<Mode> supportedModes(Scenario scenario) {
    Catalog names = names();
    Set<Mode> modes = EnumSet.allOf(Mode.class);
    Stream.concat(
            scenario.rules().stream().map(names::entryOf),
            scenario.expect().sometimes().stream().flatMap(name -> names.find(name).stream()))
        .forEach(entry -> modes.retainAll(entry.runsOn()));
    modes.removeIf(mode -> !refusals(scenario, mode).isEmpty());
    return modes;
  }

  /**
   * Returns the mode in which a scenario runs. If none is wanted, that is the simulator of whole
   * nodes, unless only the engine simulator can run the scenario.
   *
   * @throws OperatorError with exit code 2 if whole nodes are wanted for such a scenario
   */
  public Mode chooseMode(ScenarioSource source, Optional<Mode> wanted) {
    Mode mode = wanted.orElse(Mode.SIM);
    Set<Mode> possible = mode == Mode.SIM ? supportedModes(read(source, Set.of())) : Set.of();
    if (possible.contains(Mode.SIM) || !possible.contains(Mode.ENGINE)) {
      return mode;
    }
    if (wanted.isPresent()) {
      throw OperatorError.usage(
          source.name()
              + " runs only in the engine simulator, not on whole nodes. Type --on engine in place of --on sim.");
    }
    return Mode.ENGINE;
  }

  private static List<String> refusals(Scenario scenario, Mode mode) {
    return switch (mode) {
      case SIM ->
          Stream.concat(
                  NetworkRun.refusals(scenario).stream(),
                  Streams.concat(
                          scenario.deployment().releases().keySet().stream()
                              .map(any -> "Another release"),
                          scenario.deployment().tokens().stream().map(any -> "A token"))
                      .distinct()
                      .map(part -> part + " needs real processes. Use --on real."))
              .toList();
      case ENGINE ->
          scenario.hasOperations() || !scenario.deployment().equals(Deployment.DEFAULT)
              ? List.of(
                  "Operations, and the settings of a deployment, need whole nodes. Use --on sim.")
              : Simulator.listUnsupportedFeatures(scenario);
      case REAL ->
          Streams.concat(
                  NetworkRun.refusals(scenario).stream(),
                  scenario.deployment().linkDelay().isZero()
                      ? Stream.<String>empty()
                      : Stream.of(
                          "Only the simulator has 'network.link-delay'. Use --on sim, or the fault 'delay' in its place."),
                  scenario.operations().stream()
                      .flatMap(one -> HostFault.of(one).stream())
                      .filter(fault -> !fault.runsOn(Mode.REAL))
                      .distinct()
                      .map(
                          fault ->
                              "The fault "
                                  + fault.label()
                                  + " runs only in the simulator. Use --on sim."))
              .toList();
    };
  }

  Checker checker(Scenario scenario, SignatureVerifier verifier) {
    return new Checker(scenario, verifier, newProperties());
  }

  /** Returns the simulator with these behaviours and properties. */
  public EngineRunner engineRunner() {
    return EngineRunner.of(behaviors, this::newProperties);
  }

  Checker checkerOfOneNode(Scenario scenario) {
    return Checker.forSingleNodeHistory(scenario, Ed25519.verifier(), newProperties());
  }

  private List<Property> newProperties() {
    return properties.stream().<Property>map(Supplier::get).toList();
  }

  /** Returns the runner of a search, whose runs may leave files in {@code directory}. */
  public Runner runner(Mode mode, Path directory, Consumer<String> notes) {
    return runner(mode, directory, notes, new Simulators(1));
  }

  /** Returns a runner that simulates whole nodes in these simulators. The caller closes them. */
  public Runner runner(Mode mode, Path directory, Consumer<String> notes, Simulators simulators) {
    return mode == Mode.ENGINE
        ? engineRunner()
        : new NodeRunner(this, mode, directory.resolve("run"), notes, simulators);
  }
}

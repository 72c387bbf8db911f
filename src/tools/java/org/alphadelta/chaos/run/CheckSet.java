package org.alphadelta.chaos.run;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.NearestKey;

/**
 * The scenarios of {@code adn chaos check}: every file in the folder {@code chaos/check} of the
 * tools jar. A file's line {@code # seconds: 12} gives its time in a warm JVM. The longest
 * scenarios begin first, so that all workers end at about the same time.
 *
 * <p>A file with a line such as {@code # search: 800 runs} or {@code # search: 12 storms} runs in
 * the engine simulator, after an {@link EngineSearch} with its seed.
 */
public final class CheckSet {
  /**
   * {@code adn chaos run} and {@code show} find a scenario of the set by this prefix and its name.
   */
  public static final String PREFIX = "check/";

  private static final String FOLDER = "chaos/check/";
  private static final String SUFFIX = ".conf";
  private static final Pattern SECONDS = Pattern.compile("(?m)^# seconds: ([0-9]{1,4})$");
  private static final Pattern SEARCH =
      Pattern.compile("(?m)^# search: ([0-9]{1,6}) (runs|storms)$");

  private CheckSet() {}

  /** Returns all scenarios, the longest first. Their names begin with {@link #PREFIX}. */
  public static List<ScenarioSource> all() {
    try {
      List<ScenarioSource> scenarios = new ArrayList<>();
      for (String file : listFiles()) {
        String text =
            Resources.toString(
                Resources.getResource(CheckSet.class, "/" + FOLDER + file), StandardCharsets.UTF_8);
        scenarios.add(
            new ScenarioSource(PREFIX + file.substring(0, file.length() - SUFFIX.length()), text));
      }
      scenarios.sort(
          Comparator.comparingInt(CheckSet::statedDurationSeconds)
              .reversed()
              .thenComparing(ScenarioSource::name));
      return scenarios;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> listFiles() throws IOException {
    URL folder = Resources.getResource(CheckSet.class, "/" + FOLDER);
    if (folder.openConnection() instanceof JarURLConnection jar) {
      return jar.getJarFile().stream()
          .map(JarEntry::getName)
          .filter(name -> name.startsWith(FOLDER) && name.endsWith(SUFFIX))
          .map(name -> name.substring(FOLDER.length()))
          .toList();
    }
    try (Stream<Path> files = Files.list(Path.of(URI.create(folder.toString())))) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(SUFFIX))
          .toList();
    }
  }

  /** Returns the time that a scenario's file states, or 0. */
  public static int statedDurationSeconds(ScenarioSource scenario) {
    Matcher stated = SECONDS.matcher(scenario.text());
    return stated.find() ? Integer.parseInt(stated.group(1)) : 0;
  }

  /** Returns the search that a scenario's file asks for. */
  public static Optional<EngineSearch> findSearch(ScenarioSource scenario) {
    return SEARCH
        .matcher(scenario.text())
        .results()
        .findFirst()
        .map(
            line ->
                new EngineSearch(Integer.parseInt(line.group(1)), line.group(2).equals("storms")));
  }

  /**
   * Returns the scenario with this name, which may lack the prefix.
   *
   * @throws OperatorError if the set has none
   */
  public static ScenarioSource find(String name) {
    List<ScenarioSource> scenarios = all();
    String wanted = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    List<String> names =
        scenarios.stream().map(scenario -> scenario.name().substring(PREFIX.length())).toList();
    if (!names.contains(wanted)) {
      throw OperatorError.usage(
          "The set has no scenario '%s'. Did you mean '%s'? 'adn chaos check --list' shows all of them."
              .formatted(wanted, NearestKey.of(wanted, names).orElseThrow()));
    }
    return scenarios.get(names.indexOf(wanted));
  }

  /**
   * Returns a job for each scenario, the longest first.
   *
   * @throws OperatorError if a scenario has errors
   */
  public static List<Batch.Job> jobs(ChaosCatalog catalog, List<ScenarioSource> scenarios) {
    return scenarios.stream()
        .sorted(Comparator.comparingInt(CheckSet::statedDurationSeconds).reversed())
        .map(
            scenario -> {
              Optional<EngineSearch> search = findSearch(scenario);
              Mode mode = catalog.chooseMode(scenario, search.map(any -> Mode.ENGINE));
              return new Batch.Job(
                  scenario.name(), catalog.read(scenario, Set.of(mode)), mode, search);
            })
        .toList();
  }

  /**
   * Does what {@code adn chaos check --fail-fast} does, with edited classes in place of the node's
   * own. This is how seeded bugs grade the set. The edits do not reach the engine simulator.
   *
   * @param classes jars or class directories that the simulator puts in front of its class path
   * @param directory new or empty. It receives the files of the scenarios that are not valid.
   * @return the scenarios that have run, up to the first that is not valid
   */
  public static List<Outcome> runWithPatchedClasses(
      List<Path> classes, List<ScenarioSource> scenarios, int workers, Path directory)
      throws IOException {
    ChaosCatalog catalog =
        ChaosCatalog.builtIn().and(new ChaosCatalog(Behaviors.NONE, List.of(), classes));
    Batch.Options options =
        new Batch.Options(workers, /* failFast= */ true, /* keepsValidRuns= */ false);
    Batch batch =
        new Batch(
            catalog,
            RunDirectory.create(directory),
            jobs(catalog, scenarios),
            options,
            () -> false);
    batch.run(Batch.Observer.SILENT);
    return batch.outcomes();
  }
}

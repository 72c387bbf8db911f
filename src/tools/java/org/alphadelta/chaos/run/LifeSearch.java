package org.alphadelta.chaos.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Features;
import org.alphadelta.chaos.search.LifeGenerator;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;

/**
 * Runs one life after another, and prefers {@link Features} that have not met. Its whole state is
 * the report in its directory, so a later search continues there.
 */
public final class LifeSearch {
  private static final String REPORT = "lives.json";
  private static final int CANDIDATES = 100;

  private final ChaosCatalog catalog;
  private final Path directory;
  private final Function<Scenario, List<String>> lacks;
  private final ArrayNode lives = JsonNodeFactory.instance.arrayNode();
  private final Set<String> possible = new TreeSet<>();
  private final Set<String> leftOut = new TreeSet<>();

  /**
   * Opens a search in a directory that is new, empty or of an earlier search.
   *
   * @param lacks returns what this machine lacks for a life
   * @param survey how many lives are drawn to learn which pairs can meet
   * @throws OperatorError if the directory holds anything else
   */
  public LifeSearch(
      ChaosCatalog catalog, Path directory, Function<Scenario, List<String>> lacks, int survey)
      throws IOException {
    this.catalog = catalog;
    this.directory = directory.toAbsolutePath();
    this.lacks = lacks;
    Path report = directory.resolve(REPORT);
    try {
      if (Files.exists(report)) {
        Json.parse(Files.readString(report)).path("lives").forEach(lives::add);
      } else {
        RunDirectory.create(directory);
      }
    } catch (Json.MalformedException e) {
      throw OperatorError.usage(report + " is damaged. Give another directory with --out.");
    }
    draw(LongStream.range(0, survey)).map(Features::planned).forEach(possible::addAll);
    save();
  }

  private Stream<Scenario> draw(LongStream seeds) {
    Catalog names = catalog.names();
    return seeds.mapToObj(seed -> LifeGenerator.draw(names, seed)).filter(this::canRun);
  }

  private boolean canRun(Scenario life) {
    List<String> missing = lacks.apply(life);
    leftOut.addAll(missing);
    return missing.isEmpty();
  }

  /** A pair loses weight each time that it was planned in vain, so that the search moves on. */
  private Scenario choose(long seed) {
    Multiset<String> met = all("met");
    Multiset<String> tried = all("planned");
    ToDoubleFunction<String> weight =
        pair -> met.contains(pair) ? 0 : Math.pow(0.25, tried.count(pair));
    Draws draws = new Draws(seed).of(lives.size());
    return draw(LongStream.iterate(0, n -> n + 1).map(n -> draws.of(n).below(Integer.MAX_VALUE)))
        .limit(CANDIDATES)
        .max(
            Comparator.comparingDouble(
                life -> Features.planned(life).stream().mapToDouble(weight).sum()))
        .orElseThrow();
  }

  private Multiset<String> all(String key) {
    Multiset<String> pairs = TreeMultiset.create();
    lives.forEach(life -> life.path(key).forEach(pair -> pairs.add(pair.asText())));
    return pairs;
  }

  /**
   * Runs the next life, shrinks it if it violates a property, and saves the report.
   *
   * @param runners returns the runner for a series of directories
   * @param interrupted ends the life, which then does not count
   */
  public void live(
      long seed, Function<Path, Runner> runners, Duration shrinkFor, BooleanSupplier interrupted)
      throws IOException {
    Scenario scenario = choose(seed);
    RunDirectory run = RunDirectory.next(directory.resolve("life"));
    Features features = new Features(scenario);
    Failure.Watch watch = new Failure.Watch();
    Runner runner = runners.apply(directory.resolve("life"));
    Result result = runner.run(scenario, features.andThen(watch), interrupted);
    if (interrupted.getAsBoolean()) {
      return;
    }
    Verdict verdict =
        Comparators.max(verdict(result), watch.finished() ? Verdict.VALID : Verdict.UNKNOWN);
    ObjectNode life =
        lives.addObject().put("seed", scenario.seed()).put("verdict", verdict.label());
    life.put("summary", result.summary())
        .put("replay", run.replay(catalog.jars()))
        .putNull("smallest");
    Features.planned(scenario).forEach(life.putArray("planned")::add);
    features.met().forEach(life.putArray("met")::add);
    save();
    Optional<Failure> failure = watch.failure(scenario, result, any -> true);
    if (failure.isPresent()) {
      BooleanSupplier stop = Shrinker.after(shrinkFor, interrupted);
      var shrunk = Shrinker.shrink(failure.get(), runners.apply(run.path().resolve("try")), stop);
      Files.writeString(run.smallest(), ScenarioWriter.write(shrunk.smallest().scenario()));
      life.put("smallest", run.smallest().toString());
      save();
    }
  }

  /** Returns the verdict of a life, in which a rule that never fired is merely not covered. */
  static Verdict verdict(Result result) {
    return result.properties().stream()
        .filter(property -> !property.name().equals("every-rule-fired"))
        .map(Result.PropertyResult::verdict)
        .max(Comparator.naturalOrder())
        .orElse(Verdict.UNKNOWN);
  }

  /** Returns the worst verdict of all lives, or unknown if there is none. */
  public Verdict verdict() {
    return lives.findValuesAsText("verdict").stream()
        .map(label -> Labeled.of(Verdict.class, label).orElse(Verdict.UNKNOWN))
        .max(Comparator.naturalOrder())
        .orElse(Verdict.UNKNOWN);
  }

  private void save() throws IOException {
    Path draft = Files.writeString(directory.resolve(REPORT + ".new"), json().toPrettyString());
    Files.move(draft, directory.resolve(REPORT), StandardCopyOption.ATOMIC_MOVE);
    Files.write(directory.resolve("lives.txt"), lines());
  }

  private Set<String> covered() {
    return all("met").elementSet();
  }

  private Set<String> notCovered() {
    return new TreeSet<>(
        Sets.difference(Sets.union(possible, all("planned").elementSet()), covered()));
  }

  public String summary() {
    int passed = Collections.frequency(lives.findValuesAsText("verdict"), Verdict.VALID.label());
    return "%s of %s lives passed. %s pairs are covered, and %s are not."
        .formatted(passed, lives.size(), covered().size(), notCovered().size());
  }

  public ObjectNode json() {
    ObjectNode json = lives.objectNode().put("verdict", verdict().label());
    json.put("summary", summary()).put("directory", directory.toString());
    leftOut.forEach(json.putArray("left_out")::add);
    covered().forEach(json.putArray("covered")::add);
    notCovered().forEach(json.putArray("not_covered")::add);
    return json.set("lives", lives);
  }

  /** Returns the report as text. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    list("Not covered", notCovered(), lines);
    list("Covered", covered(), lines);
    leftOut.forEach(reason -> lines.add("Left out: " + reason));
    for (JsonNode life : lives) {
      if (!life.path("verdict").asText().equals(Verdict.VALID.label())) {
        lines.add(life.path("summary").asText());
        Stream.of("replay", "smallest")
            .filter(life::hasNonNull)
            .forEach(key -> lines.add("  " + key + ": " + life.path(key).asText()));
      }
    }
    lines.addAll(List.of(summary(), "Next: continue this search with --out " + directory));
    return lines;
  }

  private static void list(String title, Set<String> pairs, List<String> lines) {
    Map<String, String> rows = new TreeMap<>();
    pairs.stream()
        .map(Splitter.on(Features.AND)::splitToList)
        .forEach(pair -> rows.merge(pair.getLast(), pair.getFirst(), (a, b) -> a + ", " + b));
    lines.add(title);
    rows.forEach((operation, features) -> lines.add("  " + operation + ": " + features));
    lines.add("");
  }
}

package org.alphadelta.chaos.scenario.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.OperatorError;

/** Reads a scenario file. {@code docs/reference/chaos-scenarios.md} describes the format. */
public final class ScenarioReader {
  private static final List<String> KEYS =
      List.of(
          "about",
          "seed",
          "network",
          "load",
          "byzantine",
          "faults",
          "joiners",
          "operations",
          "calm",
          "end",
          "expect");

  private static final List<String> END_KEYS = List.of("height", "at-most");
  private static final Duration MILLISECOND = Duration.ofMillis(1);

  private final ScenarioKey root;
  private final Catalog catalog;
  private final Set<Mode> modes;
  private final Map<Rule, ScenarioKey> rules = new LinkedHashMap<>();

  private ScenarioReader(ScenarioKey root, Catalog catalog, Set<Mode> modes) {
    this.root = root;
    this.catalog = catalog;
    this.modes = modes;
  }

  /**
   * Reads a scenario, whichever modes can run it.
   *
   * @param name the file's path for error messages. Without its directory and its extension, it is
   *     the scenario's name.
   * @throws OperatorError with exit code 2 and a line "FILE:LINE: sentence" for each problem
   */
  public static Scenario read(String name, String text, Catalog catalog) {
    return read(name, text, catalog, Set.of());
  }

  /** Reads a scenario, and also reports each rule that one of these modes cannot run. */
  public static Scenario read(String name, String text, Catalog catalog, Set<Mode> modes) {
    return read(name, text, catalog, modes, (scenario, mode) -> List.of());
  }

  /**
   * Reads a scenario for the engines of these modes.
   *
   * @param refusals returns what an engine cannot run. A sentence about a rule begins with the
   *     rule's id and a colon.
   */
  public static Scenario read(
      String name,
      String text,
      Catalog catalog,
      Set<Mode> modes,
      BiFunction<Scenario, Mode, List<String>> refusals) {
    Problems problems = new Problems(name);
    ScenarioReader reader = new ScenarioReader(ScenarioText.parse(text, problems), catalog, modes);
    Scenario scenario = reader.parseScenario(name, NetworkReader::parseNetwork);
    if (problems.isEmpty()) {
      for (Mode mode : modes.stream().sorted().toList()) {
        refusals.apply(scenario, mode).forEach(refusal -> reader.reportRefusal(mode, refusal));
      }
    }
    if (!problems.isEmpty()) {
      throw problems.toError();
    }
    return scenario;
  }

  /**
   * Reads a scenario for one validator that joins a running network. The node under {@code
   * byzantine} is a validator, whatever its name. Everything that needs other processes is refused.
   *
   * @param blockInterval that of the running network, from which the default time limits follow
   * @param refusals returns what the validator cannot do. Each sentence begins with a rule's id and
   *     a colon.
   */
  public static Scenario readForOneValidator(
      String name,
      String text,
      Catalog catalog,
      Duration blockInterval,
      Function<Scenario, List<String>> refusals) {
    Problems problems = new Problems(name);
    ScenarioKey root = ScenarioText.parse(text, problems);
    List<String> actors = root.get("byzantine").keys();
    ScenarioReader reader = new ScenarioReader(root, catalog, Set.of());
    Scenario scenario =
        reader.parseScenario(
            name, (nodes, network) -> nodes.parseRunningNetwork(network, actors, blockInterval));
    for (String key : List.of("faults", "joiners", "operations")) {
      ScenarioKey field = root.get(key);
      if (field.isGiven() && !(field.isList() && field.elements().isEmpty())) {
        field.reportProblem(
            "One validator cannot do this alone. Remove '" + key + "', or use 'adn chaos run'.");
      }
    }
    if (problems.isEmpty() && scenario.byzantine().size() != 1) {
      root.get("byzantine")
          .reportProblem(
              "Name exactly one node under 'byzantine', which stands for your validator, as in:"
                  + " byzantine.me = [{ does = equivocate-votes }]");
    }
    if (problems.isEmpty()) {
      refusals.apply(scenario).forEach(refusal -> reader.keyOf(refusal).reportProblem(refusal));
    }
    if (!problems.isEmpty()) {
      throw problems.toError();
    }
    return scenario;
  }

  private void reportRefusal(Mode mode, String refusal) {
    String sentence = refusal.endsWith(".") ? refusal : refusal + ".";
    keyOf(refusal).reportProblem("Cannot run with --on " + mode.label() + ": " + sentence);
  }

  /** Returns the rule with whose id a refusal begins, or else the network. */
  private ScenarioKey keyOf(String refusal) {
    return rules.entrySet().stream()
        .filter(rule -> refusal.startsWith(rule.getKey().id() + ":"))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(root.get("network"));
  }

  private Scenario parseScenario(
      String file, BiFunction<NetworkReader, ScenarioKey, Scenario.Network> networks) {
    String name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("(?<=.)\\.[^.]*$", "");
    reportUnknownTopLevelKeys();
    NetworkReader nodes = new NetworkReader(!root.get("operations").elements().isEmpty());
    Scenario.Network network = networks.apply(nodes, root.get("network"));

    Deployment deployment = nodes.parseDeployment(root.get("network"), network);
    List<OperationCall> operations =
        new OperationsReader(nodes, Stage.first(network, deployment), catalog).readAll(root);
    Scenario.Network everyone = network.withNewcomersOf(operations);

    Map<Scenario.Joiner, ScenarioKey> joiners =
        parseJoiners(nodes, new Cast(everyone, List.of(), true, deployment, operations));
    nodes.addAttackers(root.get("byzantine"), everyone, deployment);
    root.get("network").get("pruned").someOf("node", nodes.nodes());
    nodes.checkReleases(root.get("network").get("releases"), Stage.first(network, deployment));
    Cast cast =
        new Cast(
            everyone,
            nodes.nodes(),
            !joiners.isEmpty()
                || operations.stream().anyMatch(one -> one.hasRequest(Request.Join.class)),
            deployment,
            operations);
    rules.putAll(parseRules(cast));
    Defaults defaults =
        new Defaults(network, List.copyOf(rules.keySet()), List.copyOf(joiners.keySet()));
    Scenario.End end =
        operations.isEmpty()
            ? parseEnd(defaults)
            : parseEnd(Defaults.endWithOperations(operations));
    joiners.forEach((joiner, field) -> reportIfStartAfterEnd(joiner.height(), field, end));

    return new Scenario(
        name,
        root.get("about").text().orElse(""),
        root.get("seed").number(Long.MIN_VALUE, Long.MAX_VALUE).orElse(Defaults.SEED),
        network,
        parseTransferRate(root.get("load")),
        root.get("load")
            .get("workload")
            .oneOf("workload", catalog.names(CatalogEntry.Category.WORKLOAD))
            .orElse(Defaults.WORKLOAD),
        defaults.rules(),
        defaults.joiners(),
        operations.isEmpty() ? parseCalm(root.get("calm"), defaults.calm(end)) : Optional.empty(),
        end,
        parseExpectations(root.get("expect"), cast),
        deployment,
        operations);
  }

  private void reportUnknownTopLevelKeys() {
    for (String key : root.keys()) {
      ScenarioKey field = root.get(key);
      if (NetworkReader.NETWORK_KEYS.contains(key)) {
        field.reportProblem("Unknown key '" + key + "'. Did you mean 'network." + key + "'?");
      } else if (!KEYS.contains(key)) {
        root.problems().addUnknownName(field.line(), "key", key, KEYS);
      }
    }
  }

  private static int parseTransferRate(ScenarioKey load) {
    return load.reportUnknownKeys(List.of("transfers-per-second", "workload"))
        .get("transfers-per-second")
        .parseIntInRange(0, ScenarioLimits.TRANSFERS_PER_SECOND)
        .orElse(Defaults.TRANSFERS_PER_SECOND);
  }

  private Map<Scenario.Joiner, ScenarioKey> parseJoiners(NetworkReader nodes, Cast cast) {
    Map<Scenario.Joiner, ScenarioKey> joiners = new LinkedHashMap<>();
    for (ScenarioKey field : root.get("joiners").elements()) {
      nodes.parseJoiner(field, cast).ifPresent(joiner -> joiners.put(joiner, field));
    }
    if (joiners.size() > ScenarioLimits.JOINERS) {
      root.get("joiners")
          .reportProblem("A scenario may have at most " + ScenarioLimits.JOINERS + " joiners.");
    }
    return joiners;
  }

  private Map<Rule, ScenarioKey> parseRules(Cast cast) {
    RuleReader reader = new RuleReader(catalog, cast, modes);
    ScenarioKey byzantine = root.get("byzantine");
    byzantine.keys().forEach(node -> reader.readAll(byzantine.get(node), Optional.of(node)));
    reader.readAll(root.get("faults"), Optional.empty());
    return reader.rules();
  }

  private Scenario.End parseEnd(Defaults defaults) {
    ScenarioKey end = root.get("end").reportUnknownKeys(END_KEYS);
    boolean judgesCalm = root.get("expect").get("after-calm").isGiven();
    long calmHeight =
        parseCalmHeight(root.get("calm")).orElse(judgesCalm ? defaults.earliestCalmHeight() : 0);
    long height =
        end.get("height")
            .number(1, ScenarioLimits.HEIGHT)
            .orElse(Math.max(defaults.endHeight(), calmHeight + Defaults.CALM_HEIGHTS));
    Duration standard = defaults.timeLimit(height);
    Duration atMost =
        end.get("at-most")
            .duration(MILLISECOND, ScenarioLimits.RUN_DURATION)
            .or(
                () ->
                    parseCalmTime(root.get("calm"))
                        .filter(time -> time.compareTo(standard) >= 0)
                        .map(standard::plus))
            .orElse(standard);
    return new Scenario.End(height, atMost);
  }

  private Scenario.End parseEnd(Scenario.End withOperations) {
    ScenarioKey atMost = root.get("end").reportUnknownKeys(END_KEYS).get("at-most");
    return new Scenario.End(
        withOperations.height(),
        atMost.duration(MILLISECOND, ScenarioLimits.RUN_DURATION).orElse(withOperations.atMost()));
  }

  private static Optional<Long> parseCalmHeight(ScenarioKey calm) {
    return calm.get("height").number(1, ScenarioLimits.NUMBER);
  }

  private static Optional<Duration> parseCalmTime(ScenarioKey calm) {
    return calm.get("at-latest").duration(Duration.ZERO, ScenarioLimits.RUN_DURATION);
  }

  private static Optional<Scenario.Calm> parseCalm(ScenarioKey calm, Scenario.Calm standard) {
    if (calm.is("never")) {
      return Optional.empty();
    }
    calm.reportUnknownKeys(List.of("height", "at-latest"));
    return Optional.of(
        new Scenario.Calm(
            parseCalmHeight(calm).orElse(standard.height()),
            parseCalmTime(calm).orElse(standard.atLatest())));
  }

  private static void reportIfStartAfterEnd(long height, ScenarioKey where, Scenario.End end) {
    if (height > end.height()) {
      where.reportProblem(
          "This would start at height %s, but the run ends at height %s. Start earlier, or raise 'end.height'."
              .formatted(height, end.height()));
    }
  }

  private Scenario.Expectations parseExpectations(ScenarioKey expect, Cast cast) {
    expect.reportUnknownKeys(
        Stream.concat(
                Stream.of("sometimes", "evidence-against", "after-calm", "operations"),
                ObservationReader.KEYS.stream())
            .toList());
    ScenarioKey afterCalm =
        expect
            .get("after-calm")
            .reportUnknownKeys(List.of("decides-within-rounds", "all-caught-up"));
    if (afterCalm.isGiven() && root.get("calm").is("never")) {
      afterCalm.reportProblem("'after-calm' needs a calm period. Remove 'calm = never'.");
    }
    List<String> situations = new ArrayList<>();
    for (ScenarioKey field : expect.get("sometimes").elements()) {
      Optional<CatalogEntry> entry =
          field.oneOf("situation", catalog.names(Category.SOMETIMES)).flatMap(catalog::find);
      entry.ifPresent(known -> cast.checkNeedsAndModes(known, Optional.empty(), modes, field));
      entry.ifPresent(known -> situations.add(known.name()));
    }
    return new Scenario.Expectations(
        situations.stream().distinct().toList(),
        expect.get("evidence-against").someOf("validator", cast.network().members()),
        afterCalm
            .get("decides-within-rounds")
            .number(1, ScenarioLimits.NUMBER)
            .map(rounds -> OptionalInt.of(rounds.intValue()))
            .orElse(OptionalInt.empty()),
        afterCalm.get("all-caught-up").duration(MILLISECOND, ScenarioLimits.RUN_DURATION),
        new ObservationReader(cast, modes).readAll(expect));
  }
}

package org.alphadelta.chaos.scenario.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.wire.Endpoint;

/** Reads the parts of a scenario that introduce nodes and chains. */
final class NetworkReader {
  /** One value for all nodes would break the network, and look like a fault of adn. */
  private static final Pattern SETTINGS_OF_THE_RUN =
      Pattern.compile("\\s*adn\\.(role|keys|rest\\.tls)\\b");

  static final List<String> NETWORK_KEYS =
      List.of(
          "governors",
          "validators",
          "clustered",
          "remote-signers",
          "redundant-signers",
          "signer-distance",
          "block-interval",
          "min-block-interval",
          "delta-starts-at",
          "starts-as",
          "relays",
          "link-delay",
          "tokens",
          "pruned",
          "sentries",
          "machines",
          "archives",
          "settings",
          "parameters",
          "releases");

  private static final String TWIN = "-twin";

  /** Node names become directory names. */
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,23}");

  private final List<String> nodes = new ArrayList<>();
  private final boolean hasOperations;

  /** Creates a reader. A scenario with operations has other default block intervals. */
  NetworkReader(boolean hasOperations) {
    this.hasOperations = hasOperations;
  }

  /** Returns the names of all nodes that have been read. */
  List<String> nodes() {
    return List.copyOf(nodes);
  }

  Scenario.Network parseNetwork(ScenarioKey network) {
    network.reportUnknownKeys(NETWORK_KEYS);
    List<String> governors = parseCommittee(network.get("governors"), 1, Defaults.GOVERNORS);
    List<String> validators = parseCommittee(network.get("validators"), 0, 0);
    if (nodes.size() > ScenarioLimits.VALIDATORS) {
      network.reportProblem(
          "A scenario may have at most " + ScenarioLimits.VALIDATORS + " validators.");
    }
    Duration interval =
        network
            .get("block-interval")
            .duration(Duration.ofMillis(1), ScenarioLimits.BLOCK_INTERVAL)
            .orElse(Defaults.blockInterval(hasOperations));
    ScenarioKey gate = network.get("delta-starts-at");
    return new Scenario.Network(
        governors,
        validators,
        network.get("clustered").someOf("validator", nodes),
        interval,
        network
            .get("min-block-interval")
            .duration(Duration.ZERO, interval)
            .orElse(Defaults.minBlockInterval(interval, hasOperations)),
        gate.is("never") ? OptionalLong.empty() : OptionalLong.of(parseDeltaGate(gate)),
        new Scenario.Signers(
            network.get("remote-signers").someOf("validator", nodes),
            network.get("redundant-signers").someOf("validator", nodes),
            network
                .get("signer-distance")
                .duration(Duration.ofMillis(1), Duration.ofSeconds(1))
                .orElse(Scenario.Signers.NONE.distance())));
  }

  /** Reads the settings for whole nodes, and introduces the machines of the clusters. */
  Deployment parseDeployment(ScenarioKey field, Scenario.Network network) {
    Deployment standard = Deployment.DEFAULT;
    ScenarioKey numbers = field.get("parameters").reportUnknownKeys(Deployment.PARAMETERS);
    SortedMap<String, Long> parameters = new TreeMap<>();
    Deployment.PARAMETERS.forEach(
        key ->
            numbers
                .get(key)
                .number(1, key.equals("horizon") ? Long.MAX_VALUE : ScenarioLimits.NUMBER)
                .ifPresent(n -> parameters.put(key, n)));
    Deployment deployment =
        new Deployment(
            field
                .get("starts-as")
                .parseEnumChoice("network", List.of(NetworkId.values()))
                .orElse(standard.startsAs()),
            field.get("relays").flag().orElse(standard.relays()),
            field
                .get("link-delay")
                .duration(Duration.ZERO, Duration.ofSeconds(1))
                .orElse(standard.linkDelay()),
            field.get("tokens").someOf("validator", network.members()),
            parseTexts(field.get("pruned")),
            field
                .get("machines")
                .parseIntInRange(2, ScenarioLimits.MACHINES)
                .orElse(standard.machines()),
            field
                .get("archives")
                .parseIntInRange(0, ScenarioLimits.VALIDATORS)
                .orElse(standard.archives()),
            parseTexts(field.get("settings")),
            parameters,
            parseSentries(field.get("sentries"), network),
            parseReleases(field.get("releases")));
    for (String setting : deployment.settings()) {
      if (!setting.contains("=")) {
        field.get("settings").reportProblem("Write the setting '" + setting + "' as KEY=VALUE.");
      } else if (SETTINGS_OF_THE_RUN.matcher(setting).lookingAt()) {
        field
            .get("settings")
            .reportProblem(
                "Remove the setting '"
                    + setting
                    + "', because the run gives each node its role and keys, and uses plain HTTP.");
      }
    }
    network.signers().redundant().stream()
        .filter(node -> !network.clustered().contains(node))
        .forEach(
            node ->
                field
                    .get("redundant-signers")
                    .reportProblem(
                        "Only a cluster has several signers. Add "
                            + node
                            + " to 'network.clustered'."));
    if (!hasOperations && !network.clustered().isEmpty()) {
      field
          .get("clustered")
          .reportProblem("A cluster needs operators. Add 'operations = [{ does = wait }]'.");
    }
    if (hasOperations) {
      network.clustered().stream()
          .distinct()
          .flatMap(node -> deployment.machinesOf(node, network).stream().skip(1))
          .forEach(machine -> addNode(machine, field.get("clustered")));
    }
    return deployment;
  }

  private SortedMap<String, List<String>> parseSentries(
      ScenarioKey block, Scenario.Network network) {
    SortedMap<String, List<String>> sentries = new TreeMap<>();
    for (String validator : block.reportUnknownKeys(network.members()).keys()) {
      ScenarioKey list = block.get(validator);
      if (list.elements().isEmpty() || list.elements().size() > Endpoint.MAX_SENTRIES) {
        list.reportProblem("Name 1 to " + Endpoint.MAX_SENTRIES + " sentries, as in [s1, s2].");
      }
      sentries.put(
          validator, list.elements().stream().flatMap(one -> parseNewNode(one).stream()).toList());
    }
    return sentries;
  }

  private static SortedMap<String, Release> parseReleases(ScenarioKey block) {
    SortedMap<String, Release> releases = new TreeMap<>();
    for (String name : block.keys()) {
      ScenarioKey one =
          block.get(name).reportUnknownKeys(List.of("commit", "installation", "nodes"));
      boolean isCommit = one.get("commit").isGiven();
      if (name.equals(Release.THIS)) {
        one.reportProblem("'this' is the release that runs the scenario. Choose another name.");
      } else if (one.isBlock() && isCommit == one.get("installation").isGiven()) {
        one.reportProblem(
            "Give the release '" + name + "' either a 'commit' or an 'installation'.");
      }
      String source = one.get(isCommit ? "commit" : "installation").text().orElse("");
      releases.put(name, new Release(isCommit, source, parseTexts(one.get("nodes"))));
    }
    return releases;
  }

  /** Checks the nodes of each release. Call it when all nodes have been read. */
  void checkReleases(ScenarioKey block, Stage first) {
    List<String> hosts =
        nodes.stream().flatMap(node -> first.hosts(node).stream()).distinct().toList();
    Set<String> taken = new HashSet<>();
    for (String name : first.deployment().releases().keySet()) {
      ScenarioKey list = block.get(name).get("nodes");
      for (String host : list.someOf("node", hosts)) {
        if (!taken.add(host)) {
          list.reportProblem(host + " starts with two releases. Remove it from one.");
        }
      }
    }
  }

  private static List<String> parseTexts(ScenarioKey list) {
    return list.elements().stream().flatMap(one -> one.text().stream()).toList();
  }

  /** Reads the names for a network that is already running. The actors count as its governors. */
  Scenario.Network parseRunningNetwork(
      ScenarioKey network, List<String> actors, Duration blockInterval) {
    Scenario.Network named = parseNetwork(network);
    List<String> governors = new ArrayList<>(named.governors());
    for (String actor : actors) {
      if (!named.members().contains(actor)) {
        addNode(actor, network);
        governors.add(actor);
      }
    }
    Duration interval =
        Duration.ofMillis(
            Math.clamp(blockInterval.toMillis(), 1, ScenarioLimits.BLOCK_INTERVAL.toMillis()));
    return new Scenario.Network(
        governors,
        named.validators(),
        List.of(),
        interval,
        interval,
        named.deltaGate(),
        Scenario.Signers.NONE);
  }

  private static long parseDeltaGate(ScenarioKey gate) {
    return gate.number(1, ScenarioLimits.HEIGHT).orElse(Defaults.DELTA_GATE);
  }

  /** Reads a list of new names, or a count of validators that are named v1, v2 and so on. */
  private List<String> parseCommittee(ScenarioKey field, int least, int standard) {
    int before = nodes.size();
    if (field.isList() && field.elements().size() >= least) {
      field.elements().forEach(one -> one.text().ifPresent(name -> addNode(name, one)));
    } else {
      Optional<Long> count =
          field.isNumber()
              ? field.number(least, ScenarioLimits.VALIDATORS)
              : field.reportWrongValue("a count or a list of names, such as 4 or [v1, v2, v3, v4]");
      Defaults.validatorNames(before, count.map(Long::intValue).orElse(standard))
          .forEach(name -> addNode(name, field));
    }
    return List.copyOf(nodes.subList(before, nodes.size()));
  }

  /** Reads the name of a node that no other key has introduced. */
  Optional<String> parseNewNode(ScenarioKey name) {
    Optional<String> text = name.text();
    text.ifPresent(given -> addNode(given, name));
    return text;
  }

  void addNode(String name, ScenarioKey where) {
    if (!NAME.matcher(name).matches() || name.endsWith(TWIN)) {
      where.reportProblem(
          "'"
              + name
              + "' cannot name a node. Use up to 24 small letters, digits and hyphens, begin with"
              + " a letter, and do not end with '-twin'.");
    }
    if (nodes.contains(name)) {
      where.reportProblem("Two nodes are named '" + name + "'. Rename one of them.");
    } else {
      nodes.add(name);
    }
  }

  /** Reads one joiner: a name, or a block with a name and a start. */
  Optional<Scenario.Joiner> parseJoiner(ScenarioKey joiner, Cast cast) {
    ScenarioKey name = joiner.isBlock() ? joiner.get("name") : joiner;
    if (joiner.isBlock()) {
      joiner
          .reportUnknownKeys(List.of("name", "at", "chain"))
          .get("at")
          .reportUnknownKeys(List.of("height"));
    }
    if (!name.isGiven()) {
      joiner.reportProblem("A joiner needs a name, as in { name = j1, at.height = 10 }.");
    }
    ChainName chain = cast.parseChain(joiner.get("chain")).orElse(ChainName.ALPHA);
    long height =
        joiner
            .get("at")
            .get("height")
            .number(1, ScenarioLimits.HEIGHT)
            .orElse(Defaults.JOINER_HEIGHT);
    return parseNewNode(name).map(given -> new Scenario.Joiner(given, chain, height));
  }

  /** Adds the outsiders and twins that the {@code byzantine} block introduces. */
  void addAttackers(ScenarioKey byzantine, Scenario.Network network, Deployment deployment) {
    int outsiders = 0;
    for (String name : byzantine.keys()) {
      ScenarioKey rules = byzantine.get(name);
      if (!network.members().contains(name) && !deployment.allSentries().contains(name)) {
        addNode(name, rules);
        if (++outsiders == ScenarioLimits.OUTSIDERS + 1) {
          rules.reportProblem(
              "A scenario may have at most " + ScenarioLimits.OUTSIDERS + " outsiders.");
        }
      }
      if (rules.elements().stream().anyMatch(rule -> rule.get("does").is("twin"))) {
        nodes.add(name + TWIN);
      }
    }
  }
}

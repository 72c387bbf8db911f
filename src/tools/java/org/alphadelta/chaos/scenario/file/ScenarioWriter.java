package org.alphadelta.chaos.scenario.file;

import com.typesafe.config.ConfigUtil;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Labeled;

/**
 * Writes a scenario as a short file without default values. {@link ScenarioReader} reads it back
 * equal, provided that the behaviours come first among its rules, grouped by node.
 */
public final class ScenarioWriter {
  private static final Pattern BARE =
      Pattern.compile("(?!true|false|null|include$)[a-z][a-z0-9-]*");

  /** The keys of one block. */
  private static final class Keys {
    private final List<String> written = new ArrayList<>();

    Keys add(String key, Object value) {
      written.add(key + " = " + value);
      return this;
    }

    <T> Keys addUnlessDefault(T standard, String key, T value, Function<T, Object> text) {
      return value.equals(standard) ? this : add(key, text.apply(value));
    }

    Keys addUnlessDefault(Object standard, String key, Object value) {
      return value.equals(standard) ? this : add(key, value);
    }

    Keys addUnlessDefault(Duration standard, String key, Duration time) {
      return time.equals(standard) ? this : add(key, Durations.formatHocon(time));
    }

    <T> Keys addUnlessEmpty(String key, List<T> values, Function<List<T>, Object> text) {
      return values.isEmpty() ? this : add(key, text.apply(values));
    }

    <T> Keys addIfPresent(String key, Optional<T> value, Function<T, Object> text) {
      return value.map(given -> add(key, text.apply(given))).orElse(this);
    }

    Keys addBlock(String key, Keys inner) {
      if (!inner.written.isEmpty()) {
        written.add(
            key + (inner.written.size() == 1 ? "." + inner.written.getFirst() : " " + inner));
      }
      return this;
    }

    @Override
    public String toString() {
      return written.isEmpty() ? "{}" : "{ " + String.join(", ", written) + " }";
    }
  }

  private ScenarioWriter() {}

  public static String write(Scenario scenario) {
    Keys file =
        new Keys()
            .addUnlessDefault("", "about", scenario.about(), ConfigUtil::quoteString)
            .addUnlessDefault(Defaults.SEED, "seed", scenario.seed())
            .addBlock(
                "network",
                addDeploymentKeys(
                    scenario.deployment(),
                    networkKeys(scenario.network(), scenario.hasOperations())))
            .addUnlessDefault(
                Defaults.TRANSFERS_PER_SECOND,
                "load.transfers-per-second",
                scenario.transfersPerSecond())
            .addUnlessDefault(
                Defaults.WORKLOAD,
                "load.workload",
                scenario.workload(),
                ScenarioWriter::quoteIfNeeded);

    file.addUnlessEmpty(
        "joiners", scenario.joiners(), all -> formatList(all, ScenarioWriter::formatJoiner));
    boolean expectsAll =
        scenario.hasOperations()
            && scenario.operations().stream().noneMatch(one -> one.expected().isEmpty());
    List<String> operations =
        scenario.operations().stream().map(one -> formatOperation(one, expectsAll)).toList();
    file.addUnlessEmpty("operations", operations, ScenarioWriter::formatMultilineList);
    file.addUnlessDefault(
        false, "expect.operations", expectsAll, any -> OperationOutcome.DONE.label());
    for (String node : scenario.byzantine()) {
      file.add("byzantine." + quoteIfNeeded(node), formatRules(scenario.rulesOf(node)));
    }
    file.addUnlessEmpty("faults", scenario.faults(), ScenarioWriter::formatRules);
    addCalmAndEnd(scenario, file);
    file.addBlock("expect", expectationKeys(scenario.expect()));
    scenario.expect().observations().stream()
        .map(ScenarioWriter::formatObservation)
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey,
                LinkedHashMap::new,
                Collectors.mapping(Map.Entry::getValue, Collectors.toList())))
        .forEach((key, elements) -> file.add("expect." + key, formatMultilineList(elements)));
    return String.join("\n", file.written) + "\n";
  }

  /** Returns a parameter's value as a scenario file has it. */
  public static String formatValue(Arguments.Value value) {
    return switch (value) {
      case Arguments.Text(String text) -> quoteIfNeeded(text);
      case Arguments.Words(List<String> words) -> formatWords(words);
      case Arguments.Sides(List<List<String>> sides) ->
          formatList(sides, ScenarioWriter::formatWords);
      case Arguments.Amount(long number) -> String.valueOf(number);
      case Arguments.Time(Duration time) -> Durations.formatHocon(time);
      case Arguments.Range(Span span) ->
          span.first() == span.last() ? span.toString() : "\"" + span + "\"";
      case Arguments.Flag(boolean set) -> String.valueOf(set);
    };
  }

  private static Keys addDeploymentKeys(Deployment given, Keys network) {
    Deployment standard = Deployment.DEFAULT;
    Keys parameters = new Keys();
    given.parameters().forEach(parameters::add);
    Keys sentries = new Keys();
    given
        .sentries()
        .forEach((validator, own) -> sentries.add(quoteIfNeeded(validator), formatWords(own)));
    Keys releases = new Keys();
    given
        .releases()
        .forEach(
            (name, one) ->
                releases.addBlock(
                    quoteIfNeeded(name),
                    new Keys()
                        .add(
                            one.isCommit() ? "commit" : "installation", quoteIfNeeded(one.source()))
                        .addUnlessEmpty("nodes", one.nodes(), ScenarioWriter::formatWords)));
    return network
        .addUnlessDefault(standard.startsAs(), "starts-as", given.startsAs(), Labeled::label)
        .addUnlessDefault(standard.relays(), "relays", given.relays())
        .addUnlessDefault(standard.linkDelay(), "link-delay", given.linkDelay())
        .addUnlessEmpty("tokens", given.tokens(), ScenarioWriter::formatWords)
        .addUnlessEmpty("pruned", given.pruned(), ScenarioWriter::formatWords)
        .addUnlessDefault(standard.machines(), "machines", given.machines())
        .addUnlessDefault(standard.archives(), "archives", given.archives())
        .addUnlessEmpty("settings", given.settings(), ScenarioWriter::formatWords)
        .addBlock("sentries", sentries)
        .addBlock("releases", releases)
        .addBlock("parameters", parameters);
  }

  private static String formatOperation(OperationCall operation, boolean expectsAll) {
    Set<OperationOutcome> standard = expectsAll ? Set.of(OperationOutcome.DONE) : Set.of();
    List<String> labels = operation.expected().stream().map(OperationOutcome::label).toList();
    return actionKeys(operation.name(), operation.arguments())
        .addUnlessDefault(
            standard,
            "expect",
            operation.expected(),
            any -> labels.size() == 1 ? labels.getFirst() : formatWords(labels))
        .toString();
  }

  private static Keys actionKeys(String kind, Arguments arguments) {
    Keys keys = new Keys().add("does", quoteIfNeeded(kind));
    arguments.values().forEach((name, value) -> keys.add(quoteIfNeeded(name), formatValue(value)));
    return keys;
  }

  private static Keys networkKeys(Scenario.Network network, boolean operations) {
    List<String> governors = network.governors();
    return new Keys()
        .addUnlessDefault(
            Defaults.validatorNames(0, Defaults.GOVERNORS),
            "governors",
            governors,
            all -> countOrNames(0, all))
        .addUnlessEmpty(
            "validators", network.validators(), all -> countOrNames(governors.size(), all))
        .addUnlessEmpty("clustered", network.clustered(), ScenarioWriter::formatWords)
        .addUnlessEmpty(
            "remote-signers",
            network.signers().nodes().stream()
                .filter(node -> !network.signers().redundant().contains(node))
                .toList(),
            ScenarioWriter::formatWords)
        .addUnlessEmpty(
            "redundant-signers", network.signers().redundant(), ScenarioWriter::formatWords)
        .addUnlessDefault(
            Scenario.Signers.NONE.distance(), "signer-distance", network.signers().distance())
        .addUnlessDefault(
            Defaults.blockInterval(operations), "block-interval", network.blockInterval())
        .addUnlessDefault(
            Defaults.minBlockInterval(network.blockInterval(), operations),
            "min-block-interval",
            network.minBlockInterval())
        .addUnlessDefault(
            Defaults.DELTA_GATE,
            "delta-starts-at",
            network.deltaGate().orElse(-1),
            gate -> gate < 0 ? "never" : gate);
  }

  private static Object countOrNames(int before, List<String> names) {
    return names.equals(Defaults.validatorNames(before, names.size()))
        ? names.size()
        : formatWords(names);
  }

  private static String formatJoiner(Scenario.Joiner joiner) {
    Keys keys =
        new Keys()
            .add("name", quoteIfNeeded(joiner.name()))
            .addUnlessDefault(ChainName.ALPHA, "chain", joiner.chain(), Labeled::label)
            .addUnlessDefault(Defaults.JOINER_HEIGHT, "at.height", joiner.height());
    return keys.written.size() == 1 ? quoteIfNeeded(joiner.name()) : keys.toString();
  }

  private static String formatRules(List<Rule> rules) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      Rule rule = rules.get(i);
      long ordinal =
          rules.subList(0, i + 1).stream()
              .filter(other -> other.does().equals(rule.does()))
              .count();
      lines.add(formatRule(rule, Rule.defaultId(rule.does(), rule.actor(), (int) ordinal)));
    }
    return formatMultilineList(lines);
  }

  private static String formatMultilineList(List<String> lines) {
    return lines.size() == 1
        ? "[" + lines.getFirst() + "]"
        : lines.stream().collect(Collectors.joining("\n  ", "[\n  ", "\n]"));
  }

  private static String formatRule(Rule rule, String defaultId) {
    Keys keys = actionKeys(rule.does(), rule.arguments());
    Window window = rule.window();
    return keys.addIfPresent("chain", window.chain(), Labeled::label)
        .addUnlessDefault(Span.ALL, "heights", window.heights(), span -> "\"" + span + "\"")
        .addUnlessDefault(Span.ALL, "rounds", window.rounds(), span -> "\"" + span + "\"")
        .addBlock("at", rule.at().map(ScenarioWriter::triggerKeys).orElseGet(Keys::new))
        .addIfPresent("for", rule.duration(), Durations::formatHocon)
        .addUnlessDefault(
            1.0, "chance", rule.chance(), chance -> BigDecimal.valueOf(chance).toPlainString())
        .addUnlessDefault(defaultId, "name", rule.id(), ScenarioWriter::quoteIfNeeded)
        .toString();
  }

  private static Keys triggerKeys(Trigger at) {
    return new Keys()
        .addUnlessDefault(-1L, "height", at.height().orElse(-1))
        .addIfPresent("change", at.change(), Trigger.AtChange::number)
        .addUnlessDefault(0L, "offset", at.change().map(Trigger.AtChange::offset).orElse(0L))
        .addUnlessDefault(-1, "round", at.round().orElse(-1))
        .addIfPresent("signs", at.signs(), Labeled::label)
        .addIfPresent("step", at.step(), Labeled::label)
        .addIfPresent("by", at.by(), ScenarioWriter::quoteIfNeeded);
  }

  private static void addCalmAndEnd(Scenario scenario, Keys file) {
    if (scenario.hasOperations()) {
      file.addUnlessDefault(
          Defaults.endWithOperations(scenario.operations()).atMost(),
          "end.at-most",
          scenario.end().atMost());
      return;
    }
    Defaults defaults = Defaults.of(scenario);
    Scenario.End end = scenario.end();
    Optional<Scenario.Calm> calm = scenario.calm();
    Duration limit = defaults.timeLimit(end.height());
    Keys ending = new Keys().add("height", end.height());
    if (!end.atMost().equals(limit)
        || calm.filter(given -> given.atLatest().compareTo(limit) >= 0).isPresent()) {
      ending.add("at-most", Durations.formatHocon(end.atMost()));
    }
    if (calm.isEmpty()) {
      file.add("calm", "never");
    } else if (!calm.get().equals(defaults.calm(end))) {
      file.addBlock(
          "calm",
          new Keys()
              .add("height", calm.get().height())
              .add("at-latest", Durations.formatHocon(calm.get().atLatest())));
    }
    file.addBlock("end", ending);
  }

  private static Keys expectationKeys(Scenario.Expectations expect) {
    return new Keys()
        .addUnlessEmpty("sometimes", expect.sometimes(), ScenarioWriter::formatWords)
        .addUnlessEmpty("evidence-against", expect.evidenceAgainst(), ScenarioWriter::formatWords)
        .addBlock(
            "after-calm",
            new Keys()
                .addUnlessDefault(
                    -1, "decides-within-rounds", expect.decidesWithinRounds().orElse(-1))
                .addIfPresent("all-caught-up", expect.allCaughtUp(), Durations::formatHocon));
  }

  /** Returns the key under {@code expect}, and the element of its list. */
  private static Map.Entry<String, String> formatObservation(Observation expected) {
    Keys keys = new Keys().add("node", quoteIfNeeded(expected.node()));
    return switch (expected) {
      case Observation.Reports e ->
          Map.entry(
              "reports",
              keys.add("condition", e.condition())
                  .addIfPresent("names", e.names(), ScenarioWriter::formatWords)
                  .toString());
      case Observation.NeverReports e ->
          Map.entry("never-reports", keys.add("condition", e.condition()).toString());
      case Observation.Journals e ->
          Map.entry("journals", keys.add("condition", e.condition()).toString());
      case Observation.NeverJournals e ->
          Map.entry("never-journals", keys.add("condition", e.condition()).toString());
      case Observation.MissesHeights e -> Map.entry("misses-heights", quoteIfNeeded(e.node()));

      case Observation.KeepsPace e ->
          Map.entry(
              "keeps-pace",
              keys.add("within", Durations.formatHocon(e.within()))
                  .addIfPresent("after", e.after(), Durations::formatHocon)
                  .toString());
      case Observation.NamesHost e ->
          Map.entry("names-host", keys.add("after", Durations.formatHocon(e.after())).toString());
      case Observation.StaysLive e -> Map.entry("stays-live", quoteIfNeeded(e.node()));
    };
  }

  private static String quoteIfNeeded(String text) {
    return BARE.matcher(text).matches() ? text : ConfigUtil.quoteString(text);
  }

  private static String formatWords(List<String> words) {
    return formatList(words, ScenarioWriter::quoteIfNeeded);
  }

  private static <T> String formatList(List<T> elements, Function<T, String> text) {
    return elements.stream().map(text).collect(Collectors.joining(", ", "[", "]"));
  }
}

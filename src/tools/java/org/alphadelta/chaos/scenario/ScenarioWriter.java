package org.alphadelta.chaos.scenario;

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

    <T> Keys unless(T standard, String key, T value, Function<T, Object> text) {
      return value.equals(standard) ? this : add(key, text.apply(value));
    }

    Keys unless(Object standard, String key, Object value) {
      return value.equals(standard) ? this : add(key, value);
    }

    Keys unless(Duration standard, String key, Duration time) {
      return time.equals(standard) ? this : add(key, Durations.formatHocon(time));
    }

    <T> Keys unlessEmpty(String key, List<T> values, Function<List<T>, Object> text) {
      return values.isEmpty() ? this : add(key, text.apply(values));
    }

    <T> Keys optional(String key, Optional<T> value, Function<T, Object> text) {
      return value.map(given -> add(key, text.apply(given))).orElse(this);
    }

    Keys block(String key, Keys inner) {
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
            .unless("", "about", scenario.about(), ConfigUtil::quoteString)
            .unless(Defaults.SEED, "seed", scenario.seed())
            .block(
                "network",
                deployment(scenario.deployment(), network(scenario.network(), scenario.isLife())))
            .unless(
                Defaults.TRANSFERS_PER_SECOND,
                "load.transfers-per-second",
                scenario.transfersPerSecond())
            .unless(Defaults.WORKLOAD, "load.workload", scenario.workload(), ScenarioWriter::word);

    file.unlessEmpty("joiners", scenario.joiners(), all -> list(all, ScenarioWriter::joiner));
    boolean expectsAll =
        scenario.isLife() && scenario.life().stream().noneMatch(one -> one.expected().isEmpty());
    List<String> life = scenario.life().stream().map(one -> operation(one, expectsAll)).toList();
    file.unlessEmpty("life", life, ScenarioWriter::oneOnEachLine);
    file.unless(false, "expect.operations", expectsAll, any -> OperationOutcome.DONE.label());
    for (String node : scenario.byzantine()) {
      file.add("byzantine." + word(node), rules(scenario.rulesOf(node)));
    }
    file.unlessEmpty("faults", scenario.faults(), ScenarioWriter::rules);
    ending(scenario, file);
    file.block("expect", expectations(scenario.expect()));
    scenario.expect().observations().stream()
        .map(ScenarioWriter::observation)
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey,
                LinkedHashMap::new,
                Collectors.mapping(Map.Entry::getValue, Collectors.toList())))
        .forEach((key, elements) -> file.add("expect." + key, oneOnEachLine(elements)));
    return String.join("\n", file.written) + "\n";
  }

  /** Returns a parameter's value as a scenario file has it. */
  public static String text(Arguments.Value value) {
    return switch (value) {
      case Arguments.Text(String text) -> word(text);
      case Arguments.Words(List<String> words) -> words(words);
      case Arguments.Sides(List<List<String>> sides) -> list(sides, ScenarioWriter::words);
      case Arguments.Amount(long number) -> String.valueOf(number);
      case Arguments.Time(Duration time) -> Durations.formatHocon(time);
      case Arguments.Range(Span span) ->
          span.first() == span.last() ? span.toString() : "\"" + span + "\"";
      case Arguments.Flag(boolean set) -> String.valueOf(set);
    };
  }

  private static Keys deployment(Deployment given, Keys network) {
    Deployment standard = Deployment.DEFAULT;
    Keys parameters = new Keys();
    given.parameters().forEach(parameters::add);
    Keys sentries = new Keys();
    given.sentries().forEach((validator, own) -> sentries.add(word(validator), words(own)));
    Keys releases = new Keys();
    given
        .releases()
        .forEach(
            (name, one) ->
                releases.block(
                    word(name),
                    new Keys()
                        .add(one.isCommit() ? "commit" : "installation", word(one.source()))
                        .unlessEmpty("nodes", one.nodes(), ScenarioWriter::words)));
    return network
        .unless(standard.startsAs(), "starts-as", given.startsAs(), Labeled::label)
        .unless(standard.relays(), "relays", given.relays())
        .unless(standard.linkDelay(), "link-delay", given.linkDelay())
        .unlessEmpty("tokens", given.tokens(), ScenarioWriter::words)
        .unlessEmpty("pruned", given.pruned(), ScenarioWriter::words)
        .unless(standard.machines(), "machines", given.machines())
        .unless(standard.archives(), "archives", given.archives())
        .unlessEmpty("settings", given.settings(), ScenarioWriter::words)
        .block("sentries", sentries)
        .block("releases", releases)
        .block("parameters", parameters);
  }

  private static String operation(Operation operation, boolean expectsAll) {
    Set<OperationOutcome> standard = expectsAll ? Set.of(OperationOutcome.DONE) : Set.of();
    List<String> labels = operation.expected().stream().map(OperationOutcome::label).toList();
    return does(operation.name(), operation.arguments())
        .unless(
            standard,
            "expect",
            operation.expected(),
            any -> labels.size() == 1 ? labels.getFirst() : words(labels))
        .toString();
  }

  private static Keys does(String kind, Arguments arguments) {
    Keys keys = new Keys().add("does", word(kind));
    arguments.values().forEach((name, value) -> keys.add(word(name), text(value)));
    return keys;
  }

  private static Keys network(Scenario.Network network, boolean life) {
    List<String> governors = network.governors();
    return new Keys()
        .unless(Defaults.names(0, Defaults.GOVERNORS), "governors", governors, all -> nodes(0, all))
        .unlessEmpty("validators", network.validators(), all -> nodes(governors.size(), all))
        .unlessEmpty("clustered", network.clustered(), ScenarioWriter::words)
        .unlessEmpty("remote-signers", network.signers().nodes(), ScenarioWriter::words)
        .unless(Scenario.Signers.NONE.distance(), "signer-distance", network.signers().distance())
        .unless(Defaults.blockInterval(life), "block-interval", network.blockInterval())
        .unless(
            Defaults.minBlockInterval(network.blockInterval(), life),
            "min-block-interval",
            network.minBlockInterval())
        .unless(
            Defaults.DELTA_GATE,
            "delta-starts-at",
            network.deltaGate().orElse(-1),
            gate -> gate < 0 ? "never" : gate);
  }

  private static Object nodes(int before, List<String> names) {
    return names.equals(Defaults.names(before, names.size())) ? names.size() : words(names);
  }

  private static String joiner(Scenario.Joiner joiner) {
    Keys keys =
        new Keys()
            .add("name", word(joiner.name()))
            .unless(ChainName.ALPHA, "chain", joiner.chain(), Labeled::label)
            .unless(Defaults.JOINER_HEIGHT, "at.height", joiner.height());
    return keys.written.size() == 1 ? word(joiner.name()) : keys.toString();
  }

  private static String rules(List<Rule> rules) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      Rule rule = rules.get(i);
      long ordinal =
          rules.subList(0, i + 1).stream()
              .filter(other -> other.does().equals(rule.does()))
              .count();
      lines.add(rule(rule, Rule.defaultId(rule.does(), rule.actor(), (int) ordinal)));
    }
    return oneOnEachLine(lines);
  }

  private static String oneOnEachLine(List<String> lines) {
    return lines.size() == 1
        ? "[" + lines.getFirst() + "]"
        : lines.stream().collect(Collectors.joining("\n  ", "[\n  ", "\n]"));
  }

  private static String rule(Rule rule, String defaultId) {
    Keys keys = does(rule.does(), rule.arguments());
    Window window = rule.window();
    return keys.optional("chain", window.chain(), Labeled::label)
        .unless(Span.ALL, "heights", window.heights(), span -> "\"" + span + "\"")
        .unless(Span.ALL, "rounds", window.rounds(), span -> "\"" + span + "\"")
        .block("at", rule.at().map(ScenarioWriter::trigger).orElseGet(Keys::new))
        .optional("for", rule.duration(), Durations::formatHocon)
        .unless(1.0, "chance", rule.chance(), chance -> BigDecimal.valueOf(chance).toPlainString())
        .unless(defaultId, "name", rule.id(), ScenarioWriter::word)
        .toString();
  }

  private static Keys trigger(Trigger at) {
    return new Keys()
        .unless(-1L, "height", at.height().orElse(-1))
        .optional("change", at.change(), Trigger.AtChange::number)
        .unless(0L, "offset", at.change().map(Trigger.AtChange::offset).orElse(0L))
        .unless(-1, "round", at.round().orElse(-1))
        .optional("signs", at.signs(), Labeled::label)
        .optional("step", at.step(), Labeled::label)
        .optional("by", at.by(), ScenarioWriter::word);
  }

  private static void ending(Scenario scenario, Keys file) {
    if (scenario.isLife()) {
      file.unless(Defaults.endOf(scenario.life()).atMost(), "end.at-most", scenario.end().atMost());
      return;
    }
    Defaults defaults = Defaults.of(scenario);
    Scenario.End end = scenario.end();
    Optional<Scenario.Calm> calm = scenario.calm();
    Duration limit = defaults.atMost(end.height());
    Keys ending = new Keys().add("height", end.height());
    if (!end.atMost().equals(limit)
        || calm.filter(given -> given.atLatest().compareTo(limit) >= 0).isPresent()) {
      ending.add("at-most", Durations.formatHocon(end.atMost()));
    }
    if (calm.isEmpty()) {
      file.add("calm", "never");
    } else if (!calm.get().equals(defaults.calm(end))) {
      file.block(
          "calm",
          new Keys()
              .add("height", calm.get().height())
              .add("at-latest", Durations.formatHocon(calm.get().atLatest())));
    }
    file.block("end", ending);
  }

  private static Keys expectations(Scenario.Expectations expect) {
    return new Keys()
        .unlessEmpty("sometimes", expect.sometimes(), ScenarioWriter::words)
        .unlessEmpty("evidence-against", expect.evidenceAgainst(), ScenarioWriter::words)
        .block(
            "after-calm",
            new Keys()
                .unless(-1, "decides-within-rounds", expect.decidesWithinRounds().orElse(-1))
                .optional("all-caught-up", expect.allCaughtUp(), Durations::formatHocon));
  }

  /** Returns the key under {@code expect}, and the element of its list. */
  private static Map.Entry<String, String> observation(Observation expected) {
    Keys keys = new Keys().add("node", word(expected.node()));
    return switch (expected) {
      case Observation.Reports e ->
          Map.entry(
              "reports",
              keys.add("condition", e.condition())
                  .optional("names", e.names(), ScenarioWriter::words)
                  .toString());
      case Observation.NeverReports e ->
          Map.entry("never-reports", keys.add("condition", e.condition()).toString());
      case Observation.Journals e ->
          Map.entry("journals", keys.add("condition", e.condition()).toString());
      case Observation.NeverJournals e ->
          Map.entry("never-journals", keys.add("condition", e.condition()).toString());
      case Observation.MissesHeights e -> Map.entry("misses-heights", word(e.node()));
      case Observation.FailsOver e ->
          Map.entry(
              "fails-over",
              keys.add("within", Durations.formatHocon(e.within()))
                  .unless("", "reason", e.reason(), ScenarioWriter::word)
                  .toString());
      case Observation.StaysLive e -> Map.entry("stays-live", word(e.node()));
    };
  }

  private static String word(String text) {
    return BARE.matcher(text).matches() ? text : ConfigUtil.quoteString(text);
  }

  private static String words(List<String> words) {
    return list(words, ScenarioWriter::word);
  }

  private static <T> String list(List<T> elements, Function<T, String> text) {
    return elements.stream().map(text).collect(Collectors.joining(", ", "[", "]"));
  }
}

package org.alphadelta.chaos.scenario.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.ScenarioLimits;

/**
 * Reads the values of the {@link Parameter}s of a rule or an operation.
 *
 * @param known the nodes that a value may name
 */
record ArgumentReader(List<String> known) {

  /** Reads a block, which may also have the {@code otherKeys}. */
  Arguments read(ScenarioKey rule, CatalogEntry entry, List<String> otherKeys) {
    List<String> keys = new ArrayList<>();
    Arguments arguments = Arguments.NONE;
    for (Parameter parameter : entry.parameters()) {
      keys.add(parameter.name());
      ScenarioKey field = rule.get(parameter.name());
      if (field.isGiven()) {
        Optional<Arguments.Value> value = parseValue(field, parameter);
        arguments = value.isEmpty() ? arguments : arguments.with(parameter.name(), value.get());
      } else if (parameter.required()) {
        rule.reportProblem(
            "'" + entry.name() + "' needs '" + parameter.name() + "'. " + parameter.description());
      }
    }
    keys.addAll(otherKeys);
    rule.reportUnknownKeys(keys);
    return arguments;
  }

  private Optional<Arguments.Value> parseValue(ScenarioKey field, Parameter parameter) {
    Duration most = ScenarioLimits.RULE_DURATION;
    return switch (parameter.type()) {
      case NODE -> field.oneOf("node", known).map(Arguments.Text::new);
      case NODES -> Optional.of(new Arguments.Words(parseNodes(field)));
      case SIDES -> parseSides(field).map(Arguments.Sides::new);
      case WORD -> parseWord(field, parameter).map(Arguments.Text::new);
      case WORDS ->
          Optional.of(
              new Arguments.Words(
                  nonEmptyElements(field).stream()
                      .flatMap(one -> parseWord(one, parameter).stream())
                      .toList()));
      case NUMBER -> field.number(0, ScenarioLimits.NUMBER).map(Arguments.Amount::new);
      case SIZE -> field.bytes().map(Arguments.Amount::new);
      case DURATION -> field.duration(Duration.ZERO, most).map(Arguments.Time::new);
      case OFFSET ->
          field
              .duration(ScenarioLimits.RUN_DURATION.negated(), ScenarioLimits.RUN_DURATION)
              .map(Arguments.Time::new);
      case FLAG -> field.flag().map(Arguments.Flag::new);
    };
  }

  private static Optional<String> parseWord(ScenarioKey field, Parameter parameter) {
    return parameter.choices().isEmpty()
        ? field.text()
        : field.oneOf(parameter.name(), parameter.choices());
  }

  private List<String> parseNodes(ScenarioKey field) {
    return nonEmptyElements(field).stream()
        .flatMap(one -> one.oneOf("node", known).stream())
        .toList();
  }

  /** Refuses an empty list, which the engines could not tell from an absent one. */
  private static List<ScenarioKey> nonEmptyElements(ScenarioKey field) {
    if (field.elements().isEmpty()) {
      field.reportWrongValue("a list that is not empty");
    }
    return field.elements();
  }

  private Optional<List<List<String>>> parseSides(ScenarioKey field) {
    if (!field.isList() || !field.elements().stream().allMatch(ScenarioKey::isList)) {
      return field.reportWrongValue("a list of lists of nodes, such as [[v1], [v2, v3]]");
    }
    return Optional.of(nonEmptyElements(field).stream().map(this::parseNodes).toList());
  }
}

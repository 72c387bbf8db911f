package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values of a rule's {@link Parameter}s. Each reader returns empty if the scenario gave none.
 */
public record Arguments(SortedMap<String, Value> values) {
  public static final Arguments NONE = new Arguments(new TreeMap<>());

  /** The value of one parameter. */
  public sealed interface Value {}

  public record Text(String text) implements Value {}

  public record Words(List<String> words) implements Value {}

  public record Sides(List<List<String>> sides) implements Value {}

  public record Amount(long number) implements Value {}

  public record Time(Duration duration) implements Value {}

  public record Range(Span span) implements Value {}

  public record Flag(boolean set) implements Value {}

  public Arguments {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** Returns the settings of an operation that only names its node. */
  public static Arguments ofNode(String node) {
    return NONE.with("node", new Text(node));
  }

  /** Returns the setting "node", or "" if there is none. */
  public String node() {
    return text("node").orElse("");
  }

  public Arguments with(String name, Value value) {
    SortedMap<String, Value> more = new TreeMap<>(values);
    more.put(name, value);
    return new Arguments(more);
  }

  public Optional<String> text(String name) {
    return values.get(name) instanceof Text(String text) ? Optional.of(text) : Optional.empty();
  }

  public List<String> list(String name) {
    return values.get(name) instanceof Words(List<String> words) ? words : List.of();
  }

  public List<List<String>> sides(String name) {
    return values.get(name) instanceof Sides(List<List<String>> sides) ? sides : List.of();
  }

  public OptionalLong number(String name) {
    return values.get(name) instanceof Amount(long number)
        ? OptionalLong.of(number)
        : OptionalLong.empty();
  }

  public Optional<Duration> duration(String name) {
    return values.get(name) instanceof Time(Duration time) ? Optional.of(time) : Optional.empty();
  }

  public boolean flag(String name) {
    return values.get(name) instanceof Flag(boolean set) && set;
  }
}

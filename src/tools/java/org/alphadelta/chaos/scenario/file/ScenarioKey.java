package org.alphadelta.chaos.scenario.file;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Labeled;
import org.jspecify.annotations.Nullable;

/**
 * One key of a scenario file, which may be absent. Each reader returns empty if the key is absent
 * or wrong, and reports a wrong value with its line.
 *
 * @param line the line of the value, or of the enclosing block if the key is absent
 */
record ScenarioKey(String key, @Nullable ConfigValue value, int line, Problems problems) {
  private static final Pattern SPAN = Pattern.compile("(\\d{1,9})\\s*(-\\s*(\\d{1,9})?)?");
  private static final int MAX_SHOWN_CHARACTERS = 60;

  boolean isGiven() {
    return value != null;
  }

  boolean isBlock() {
    return value instanceof ConfigObject;
  }

  boolean isList() {
    return value instanceof ConfigList;
  }

  boolean isNumber() {
    return unwrappedValue() instanceof Number;
  }

  boolean is(String word) {
    return word.equals(unwrappedValue());
  }

  ScenarioKey get(String name) {
    ConfigValue inner = value instanceof ConfigObject block ? block.get(name) : null;
    return child(key.isEmpty() ? name : key + "." + name, inner);
  }

  private ScenarioKey child(String path, @Nullable ConfigValue inner) {
    return new ScenarioKey(
        path, inner, inner == null ? line : inner.origin().lineNumber(), problems);
  }

  /** Returns this value under a shorter key, for the messages about the keys inside it. */
  ScenarioKey withKey(String other) {
    return new ScenarioKey(other, value, line, problems);
  }

  /** Returns the keys of a block in the order of the file. */
  List<String> keys() {
    if (!(value instanceof ConfigObject block)) {
      reportWrongValue("a block in { }");
      return List.of();
    }
    return block.keySet().stream()
        .sorted(Comparator.comparingInt((String name) -> get(name).line()).thenComparing(n -> n))
        .toList();
  }

  /** Requires a block that has only these keys. */
  ScenarioKey reportUnknownKeys(List<String> known) {
    keys().stream()
        .filter(name -> !known.contains(name))
        .forEach(name -> problems.addUnknownName(get(name).line(), "key", name, known));
    return this;
  }

  /** Returns the elements of a list. A single value counts as a list of one. */
  List<ScenarioKey> elements() {
    if (value instanceof ConfigList list) {
      return list.stream().map(element -> child(key, element)).toList();
    }
    return isGiven() ? List.of(this) : List.of();
  }

  Optional<String> text() {
    return unwrappedValue() instanceof String text
        ? Optional.of(text)
        : reportWrongValue("a word or a quoted text");
  }

  /** Reads one of the known names. {@code noun} says what they name. */
  Optional<String> oneOf(String noun, Collection<String> known) {
    if (!(unwrappedValue() instanceof String text)) {
      return reportWrongValue("the name of a " + noun);
    }
    if (!known.contains(text)) {
      problems.addUnknownName(line, noun, text, known);
      return Optional.empty();
    }
    return Optional.of(text);
  }

  <E extends Labeled> Optional<E> parseEnumChoice(String noun, List<E> choices) {
    List<String> labels = choices.stream().map(Labeled::label).toList();
    return oneOf(noun, labels).map(label -> choices.get(labels.indexOf(label)));
  }

  /** Reads one of the known names or a list of them, and drops repetitions. */
  List<String> someOf(String noun, Collection<String> known) {
    return elements().stream().flatMap(one -> one.oneOf(noun, known).stream()).distinct().toList();
  }

  Optional<Long> number(long least, long most) {
    Optional<Long> whole =
        unwrappedValue() instanceof Integer || unwrappedValue() instanceof Long
            ? tryConvert(given -> given.atKey("v").getLong("v"))
            : Optional.empty();
    String range = least == Long.MIN_VALUE ? "" : " from " + least + " to " + most;
    return whole
        .filter(n -> least <= n && n <= most)
        .or(() -> reportWrongValue("a whole number" + range));
  }

  Optional<Integer> parseIntInRange(int least, int most) {
    return number(least, most).map(Long::intValue);
  }

  Optional<Double> probability() {
    return unwrappedValue() instanceof Number number
            && number.doubleValue() >= 0
            && number.doubleValue() <= 1
        ? Optional.of(number.doubleValue())
        : reportWrongValue("a number from 0 to 1");
  }

  Optional<Boolean> flag() {
    return tryConvert(given -> given.atKey("v").getBoolean("v"))
        .or(() -> reportWrongValue("true or false"));
  }

  Optional<Long> bytes() {
    return tryConvert(given -> given.atKey("v").getBytes("v"))
        .filter(bytes -> bytes >= 0 && bytes <= ScenarioLimits.BYTES)
        .or(
            () ->
                reportWrongValue(
                    "a size such as 64KiB, of at most " + (ScenarioLimits.BYTES >> 30) + "GiB"));
  }

  /** Reads a duration in whole milliseconds. It needs a unit, because a bare 5 would mean 5ms. */
  Optional<Duration> duration(Duration least, Duration most) {
    String range = Durations.formatHocon(least) + " to " + Durations.formatHocon(most);
    return tryConvert(given -> given.atKey("v").getDuration("v"))
        .filter(time -> time.isZero() || !isNumber())
        .map(time -> time.truncatedTo(ChronoUnit.MILLIS))
        .filter(time -> time.compareTo(least) >= 0 && time.compareTo(most) <= 0)
        .or(() -> reportWrongValue("a duration with a unit, such as 500ms or 5s, from " + range));
  }

  Optional<Span> span() {
    Matcher parts = SPAN.matcher(String.valueOf(unwrappedValue()).strip());
    if (parts.matches()) {
      long first = Long.parseLong(parts.group(1));
      long open = parts.group(2) == null ? first : Long.MAX_VALUE;
      long last = parts.group(3) == null ? open : Long.parseLong(parts.group(3));
      if (first <= last) {
        return Optional.of(new Span(first, last));
      }
    }
    return reportWrongValue("a number or a rising range, such as \"7\", \"10-40\" or \"10-\"");
  }

  void reportProblem(String sentence) {
    problems.add(line, sentence);
  }

  /** Reports that the value, if there is one, is not what is expected. */
  <T> Optional<T> reportWrongValue(String expected) {
    if (value != null) {
      String shown = value.render(ConfigRenderOptions.concise());
      String brief =
          shown.length() > MAX_SHOWN_CHARACTERS
              ? shown.substring(0, MAX_SHOWN_CHARACTERS) + "..."
              : shown;
      reportProblem(
          (key.isEmpty() ? "" : key + ": ") + "found " + brief + ", expected " + expected + ".");
    }
    return Optional.empty();
  }

  private @Nullable Object unwrappedValue() {
    return value == null ? null : value.unwrapped();
  }

  private <T> Optional<T> tryConvert(Function<ConfigValue, T> conversion) {
    try {
      return Optional.ofNullable(value).map(conversion);
    } catch (ConfigException | IllegalArgumentException wrongType) {
      return Optional.empty();
    }
  }
}

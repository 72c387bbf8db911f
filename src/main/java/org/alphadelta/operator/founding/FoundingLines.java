package org.alphadelta.operator.founding;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.DurationInput;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.node.config.NearestKey;
import org.alphadelta.operator.access.InputFile;

/**
 * The {@code key = value} lines of a founding file. Its author is not trusted, so the file must
 * mean what a reader sees. Unlike HOCON, it has no includes or variables, and no line overrides
 * another. Every mistake fails with exit code 2.
 */
final class FoundingLines {
  private static final int MAX_BYTES = 2 << 20;

  /** Characters that can hide or reorder text on a screen. */
  private static final Pattern HIDING = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\t]]");

  private record Line(int number, String value) {}

  private final Path file;
  private final Map<String, Line> lines = new LinkedHashMap<>();
  private final Set<String> known = new TreeSet<>();

  FoundingLines(Path file) throws IOException {
    this.file = file;
    String text = InputFile.readText(file, MAX_BYTES);
    int number = 0;
    for (String line : Splitter.onPattern("\r?\n").split(text)) {
      parseLine(++number, line);
    }
  }

  private void parseLine(int number, String line) {
    if (HIDING.matcher(line).find()) {
      throw OperatorError.usage(
          describeLocation(number)
              + " has an invisible character. Remove it, and save the file as UTF-8.");
    }
    String text = line.replaceFirst("#.*", "");
    if (text.isBlank()) {
      return;
    }
    List<String> parts = Splitter.on('=').trimResults().splitToList(text);
    if (parts.size() != 2) {
      throw OperatorError.usage(
          describeLocation(number)
              + " must have the form KEY = VALUE. 'adn genesis found --help' lists the keys.");
    }
    if (lines.containsKey(parts.getFirst())) {
      throw OperatorError.usage(
          describeLocation(number) + " repeats " + parts.getFirst() + ". Give each key once.");
    }
    lines.put(parts.getFirst(), new Line(number, parts.getLast()));
  }

  /** Returns the value of a key, or empty if the file lacks it. */
  <T> Optional<T> parseValue(String key, Function<String, Optional<T>> reader, String expected) {
    known.add(key);
    return Optional.ofNullable(lines.get(key))
        .map(
            line ->
                reader
                    .apply(line.value)
                    .orElseThrow(
                        () ->
                            OperatorError.usage(
                                describeLocation(line.number) + ", " + key,
                                "'" + line.value + "'",
                                expected)));
  }

  Optional<Long> parseCredits(String key) {
    return parseValue(
        key,
        text -> Optional.ofNullable(Longs.tryParse(text)).filter(credits -> credits >= 0),
        "a whole number of credits, such as 1000000");
  }

  Optional<Integer> parseInt(String key) {
    return parseValue(key, text -> Optional.ofNullable(Ints.tryParse(text)), "a whole number");
  }

  Optional<BlockPeriod> parsePeriod(String key) {
    return parseValue(key, BlockPeriod::parse, BlockPeriod.EXPECTED);
  }

  Optional<Long> parseMillis(String key) {
    return parseValue(key, DurationInput::parse, "a time such as 500ms or 2s")
        .map(Duration::toMillis);
  }

  /** Returns all keys and values, whatever their order and layout. */
  Bytes canonical() {
    CanonicalWriter all = new CanonicalWriter();
    new TreeMap<>(lines).forEach((key, line) -> all.element(1, Bytes.utf8(key + "=" + line.value)));
    return all.toBytes();
  }

  Set<String> keys() {
    return lines.keySet();
  }

  /** Fails if the file has a key for which nobody has asked. */
  void requireNoUnknownKeys() {
    lines.forEach(
        (key, line) -> {
          if (!known.contains(key)) {
            throw OperatorError.usage(
                describeLocation(line.number) + ": " + NearestKey.describeUnknown(key, known));
          }
        });
  }

  private String describeLocation(int number) {
    return file + " line " + number;
  }
}

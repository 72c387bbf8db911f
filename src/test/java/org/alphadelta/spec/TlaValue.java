package org.alphadelta.spec;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value that TLC has printed.
 *
 * @param raw a map for a record, a list for a sequence, or a set, string, integer or boolean
 */
record TlaValue(Object raw) {
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|<<|>>|\\|->|[\\w.]+|[^\\s,]");

  /** Parses the value at the start of the text. */
  static TlaValue parse(String text) {
    Iterator<String> tokens = TOKEN.matcher(text).results().map(MatchResult::group).iterator();
    return new TlaValue(value(tokens.next(), tokens));
  }

  private static Object value(String first, Iterator<String> rest) {
    return switch (first) {
      case "[" -> fields(rest);
      case "{" -> new LinkedHashSet<>(until("}", rest));
      case "<<" -> until(">>", rest);
      case "TRUE", "FALSE" -> first.equals("TRUE");
      default -> first.startsWith("\"") ? first.replace("\"", "") : Integer.valueOf(first);
    };
  }

  private static Map<String, Object> fields(Iterator<String> rest) {
    Map<String, Object> fields = new TreeMap<>();
    for (String name = rest.next(); !name.equals("]"); name = rest.next()) {
      rest.next(); // the arrow
      fields.put(name, value(rest.next(), rest));
    }
    return fields;
  }

  private static List<Object> until(String end, Iterator<String> rest) {
    List<Object> items = new ArrayList<>();
    for (String token = rest.next(); !token.equals(end); token = rest.next()) {
      items.add(value(token, rest));
    }
    return items;
  }

  TlaValue get(String field) {
    return new TlaValue(Objects.requireNonNull(((Map<?, ?>) raw).get(field), field));
  }

  List<String> names() {
    return ((Map<?, ?>) raw).keySet().stream().map(String.class::cast).toList();
  }

  String text(String field) {
    return (String) get(field).raw;
  }

  int number(String field) {
    return (Integer) get(field).raw;
  }

  boolean is(String field) {
    return (Boolean) get(field).raw;
  }

  List<Integer> numbers(String field) {
    return ((Set<?>) get(field).raw).stream().map(Integer.class::cast).sorted().toList();
  }

  /** Returns a line for each part in which the code's value differs from this one. */
  Stream<String> differences(String path, Object code) {
    if (raw.equals(code)) {
      return Stream.empty();
    }
    if (raw instanceof Map<?, ?> ours
        && code instanceof Map<?, ?> theirs
        && ours.keySet().equals(theirs.keySet())) {
      return names().stream()
          .flatMap(name -> get(name).differences(path + "." + name, theirs.get(name)));
    }
    if (raw instanceof List<?> ours
        && code instanceof List<?> theirs
        && ours.size() == theirs.size()) {
      return IntStream.range(0, ours.size())
          .boxed()
          .flatMap(
              i ->
                  new TlaValue(ours.get(i)).differences(path + "[" + (i + 1) + "]", theirs.get(i)));
    }
    return Stream.of(path + " is " + raw + " in the specification and " + code + " in the code");
  }
}

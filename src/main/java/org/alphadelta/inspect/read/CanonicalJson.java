package org.alphadelta.inspect.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * Writes canonical JSON (RFC 8785): sorted names, no white space and the shortest escapes. Only
 * small integers are supported, so callers must pass larger numbers as strings.
 */
public final class CanonicalJson {
  private CanonicalJson() {}

  public static String of(JsonNode json) {
    StringBuilder out = new StringBuilder();
    append(json, out);
    return out.toString();
  }

  private static void append(JsonNode json, StringBuilder out) {
    switch (json.getNodeType()) {
      case OBJECT -> {
        List<String> names = new ArrayList<>();
        json.fieldNames().forEachRemaining(names::add);
        char before = '{';
        for (String name : new TreeSet<>(names)) {
          out.append(before);
          quote(name, out);
          out.append(':');
          append(json.get(name), out);
          before = ',';
        }
        out.append(names.isEmpty() ? "{}" : "}");
      }
      case ARRAY -> {
        char before = '[';
        for (JsonNode element : json) {
          out.append(before);
          append(element, out);
          before = ',';
        }
        out.append(json.isEmpty() ? "[]" : "]");
      }
      case STRING -> quote(json.textValue(), out);
      case NUMBER -> out.append(json.longValue());
      case BOOLEAN, NULL -> out.append(json.asText());
      case BINARY, MISSING, POJO ->
          throw new IllegalArgumentException("unsupported JSON node type: " + json.getNodeType());
    }
  }

  private static void quote(String text, StringBuilder out) {
    out.append('"');
    for (char c : text.toCharArray()) {
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\b' -> out.append("\\b");
        case '\t' -> out.append("\\t");
        case '\n' -> out.append("\\n");
        case '\f' -> out.append("\\f");
        case '\r' -> out.append("\\r");
        default -> {
          if (c < ' ') {
            out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }
}

package org.alphadelta.core.log;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Printable;

/** The forms of the log. Both escape every invisible character, so a peer cannot forge a line. */
public enum LogFormat implements Labeled {
  /** Time, level, code and message. Each line of a stack trace repeats the first three. */
  TEXT,
  /** One object per line, with a stack trace in the field {@code exception}. */
  JSON;

  /** RFC 3339 with milliseconds. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

  /** Returns the entry as one or more lines, each with its line break. */
  String render(LogContent entry, ZoneId zone) {
    String time = TIME.format(entry.time().atZone(zone));
    return this == TEXT ? renderText(entry, time) : renderJson(entry, time);
  }

  private static String renderText(LogContent entry, String time) {
    String level = entry.level() + " ".repeat(Math.max(1, 6 - entry.level().length()));
    String head = time + " " + level + entry.code().code() + " ";
    StringBuilder text = new StringBuilder(head + Printable.escapeLine(entry.message()) + "\n");
    entry.trace().forEach(line -> text.append(head + "| " + Printable.escapeLine(line) + "\n"));
    return text.toString();
  }

  private static String renderJson(LogContent entry, String time) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time", time);
    fields.put("level", entry.level());
    fields.put("code", entry.code().code());
    fields.put("message", entry.message());
    entry.fields().forEach(fields::putIfAbsent);
    if (!entry.trace().isEmpty()) {
      fields.put("exception", String.join("\n", entry.trace()));
    }
    StringJoiner object = new StringJoiner(",", "{", "}\n");
    fields.forEach(
        (name, value) ->
            object.add(quote(name) + ":" + (value instanceof String s ? quote(s) : value)));
    return object.toString();
  }

  /** A JSON library would let through the invisible characters that a terminal obeys. */
  private static String quote(String text) {
    return '"' + Printable.escapeLine(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }
}

package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;

/** Parses event ids and abbreviated hashes in the form in which the journal commands print them. */
final class TypedIds {
  private TypedIds() {}

  /** Returns whether the text looks like an event id rather than a time. */
  static boolean isEvent(String text) {
    return text.matches("[a-z].*[ :/].*");
  }

  /**
   * Parses an event id, which is the name of a journal stream and a sequence number, such as {@code
   * governor 7}. Also accepts {@code governor:7} and {@code governor/7}, which need no quotes in a
   * shell.
   */
  static EventId event(String option, String text) {
    try {
      if (isEvent(text)) {
        return EventId.parse(text.replaceFirst("[:/]", " "));
      }
    } catch (IllegalArgumentException e) {
      // Reported as a usage error below.
    }
    throw OperatorError.usage(
        lenientFormat(
            "%s: '%s' is not an event id. Give a stream and a number, such as 'governor 7'.",
            option, text));
  }

  /**
   * Expands an abbreviated proposal id or genesis hash to the full hash by searching the journal.
   * Users type abbreviations because text output shows only eight digits of these hashes.
   */
  static Hash subject(String option, String text, RecordSource source, EventCodecs codecs) {
    if (!text.matches("[0-9a-fA-F]{4,64}")) {
      throw OperatorError.usage(
          option + ": '" + text + "' is not an id. Give 4 to 64 hexadecimal digits.");
    }
    if (text.length() == 2 * Hash.LENGTH) {
      return Hash.ofHex(text);
    }
    String digits = text.toLowerCase(Locale.ROOT);
    SortedSet<Hash> found = new TreeSet<>();
    Timeline.records(
        source,
        record ->
            codecs
                .subject(record)
                .map(Correlation::id)
                .filter(id -> id.hex().startsWith(digits))
                .ifPresent(found::add));
    if (found.isEmpty()) {
      throw OperatorError.no(
          option + ": the journal has no events for an id that starts with " + text + ".");
    }
    if (found.size() > 1) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the prefix matches both %s and %s. Give more digits.",
              option, found.first(), found.last()));
    }
    return found.first();
  }
}

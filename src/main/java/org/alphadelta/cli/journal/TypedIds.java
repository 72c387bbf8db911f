package org.alphadelta.cli.journal;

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

/** Reads ids as a person copies them from what the journal's commands print. */
final class TypedIds {
  private TypedIds() {}

  /** Whether a text is meant as an event's id, and not as a time. */
  static boolean isEvent(String text) {
    return text.matches("[a-z].*[ :/].*");
  }

  /**
   * {@code governor 7}, or without the need for quotes {@code governor:7} or {@code governor/7}.
   */
  static EventId event(String option, String text) {
    try {
      if (isEvent(text)) {
        return EventId.parse(text.replaceFirst("[:/]", " "));
      }
    } catch (IllegalArgumentException e) {
      // Refused below.
    }
    throw OperatorError.usage(option, "'" + text + "'", "a stream and a number: governor 7");
  }

  /** The id of a proposal or of a genesis by its first digits, of which sentences have eight. */
  static Hash subject(String option, String text, RecordSource source, EventCodecs codecs) {
    if (!text.matches("[0-9a-fA-F]{4,64}")) {
      throw OperatorError.usage(option, "'" + text + "'", "4 to 64 hexadecimal digits");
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
      throw OperatorError.no(option, "no event of " + text, "one that this journal tells of");
    }
    if (found.size() > 1) {
      throw OperatorError.usage(
          option, found.first() + " and " + found.last(), "enough digits for one");
    }
    return found.first();
  }
}

package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.cli.HashPrefix;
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
    HashPrefix prefix;
    try {
      prefix = HashPrefix.parse(text);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(
          option + ": '" + text + "' is not an id. Give 4 to 64 hexadecimal digits.");
    }
    if (prefix.whole().isPresent()) {
      return prefix.whole().orElseThrow();
    }
    SortedSet<Hash> found = new TreeSet<>();
    Timeline.records(
        source,
        record ->
            codecs
                .subject(record)
                .map(Correlation::id)
                .filter(prefix::matches)
                .ifPresent(found::add));
    return prefix
        .among(found)
        .orElseThrow(
            () ->
                OperatorError.no(
                    option
                        + ": the journal has no events for an id that starts with "
                        + text
                        + "."));
  }
}

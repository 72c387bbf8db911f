package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventId;

/** Parses event ids in the form in which the journal commands print them. */
final class TypedIds {
  private TypedIds() {}

  /** Returns whether the text looks like an event id rather than a time. */
  static boolean isEventId(String text) {
    return text.matches("[a-z][^ :/]*[ :/][0-9]+");
  }

  /**
   * Parses an event id, which is the name of a journal stream and a sequence number, such as {@code
   * governor 7}. Also accepts {@code governor:7} and {@code governor/7}, which need no quotes in a
   * shell.
   */
  static EventId parseEventId(String option, String text) {
    try {
      if (isEventId(text)) {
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
}

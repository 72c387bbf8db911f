package org.alphadelta.api.journal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Problem;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;

/**
 * The events that a request asks for. An empty criterion matches everything.
 *
 * @param subject the first digits of a proposal id or of an Alpha genesis hash, in lower case
 * @param text a part of the event's sentence, in lower case
 */
record EventCriteria(
    Set<String> streams,
    Set<String> types,
    String subject,
    long sinceMillis,
    long untilMillis,
    String text) {
  static final int MIN_SUBJECT_DIGITS = 4;
  private static final int MAX_TEXT = 200;

  /** Parses the query parameters. Unknown streams and types are allowed, and match nothing. */
  static EventCriteria of(Call call) {
    String text = call.text("text").orElse("");
    if (text.length() > MAX_TEXT) {
      throw Problem.malformed("text", Call.brief(text), "at most " + MAX_TEXT + " characters")
          .exception();
    }
    return new EventCriteria(
        names(call.text("stream")),
        names(call.text("type")),
        call.text("subject").map(found -> digits("subject", found)).orElse(""),
        call.number("since_millis", 0, 0, Long.MAX_VALUE),
        call.number("until_millis", Long.MAX_VALUE, 0, Long.MAX_VALUE),
        text.toLowerCase(Locale.ROOT));
  }

  /** Returns a hash or its first digits in lower case, or fails with status 400. */
  static String digits(String parameter, String found) {
    if (!found.matches("[0-9a-fA-F]{" + MIN_SUBJECT_DIGITS + ",64}")) {
      throw Problem.malformed(parameter, Call.brief(found), "4 to 64 hexadecimal digits")
          .exception();
    }
    return found.toLowerCase(Locale.ROOT);
  }

  private static Set<String> names(Optional<String> list) {
    return list.filter(text -> !text.isEmpty())
        .map(text -> Set.copyOf(List.of(text.split(",", -1))))
        .orElse(Set.of());
  }

  boolean includes(String stream) {
    return streams.isEmpty() || streams.contains(stream);
  }

  /** An unreadable entry matches every selection, because it may have been a wanted event. */
  boolean matches(StoredEntry entry, EventCodecs codecs) {
    if (!(entry instanceof StoredEntry.Recorded recorded)) {
      return true;
    }
    JournalRecord record = recorded.record();
    return record.timeMillis() >= sinceMillis
        && record.timeMillis() <= untilMillis
        && (types.isEmpty() || types.contains(EventCodecs.kind(record.manifest())))
        && (subject.isEmpty()
            || codecs.subject(record).filter(of -> of.id().hex().startsWith(subject)).isPresent())
        && (text.isEmpty() || codecs.sentence(record).toLowerCase(Locale.ROOT).contains(text));
  }
}

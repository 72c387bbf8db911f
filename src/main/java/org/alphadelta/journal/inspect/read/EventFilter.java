package org.alphadelta.journal.inspect.read;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;

/**
 * Selects journal events, for {@code adn journal show} and for the web console. An empty criterion
 * matches everything. Both times are inclusive, and apply to {@link EventCodecs#occurredMillis}.
 *
 * @param types event kinds, see {@link EventCodecs#kindOf}
 * @param subject a proposal id, a change id or an Alpha genesis hash, or its first digits
 * @param text a part of the event's sentence, in any case
 * @param severity the least urgent severity that matches. A recovery matches if its trouble does,
 *     so that no trouble is shown without its end.
 */
public record EventFilter(
    Set<String> streams,
    Set<String> types,
    String subject,
    long sinceMillis,
    long untilMillis,
    String text,
    Severity severity) {

  public EventFilter {
    subject = subject.toLowerCase(Locale.ROOT);
    text = text.toLowerCase(Locale.ROOT);
  }

  /** Returns whether to read a stream. {@link #matches} does not check that. */
  public boolean includes(String stream) {
    return streams.isEmpty() || streams.stream().anyMatch(wanted -> Streams.is(stream, wanted));
  }

  /**
   * Like {@link #includes}, for a view of limited size. It has the audit only if this filter names
   * that stream or one of its types, so that routine requests push no incident out of it.
   */
  public boolean includesExceptUnrequestedAudit(String stream) {
    return includes(stream)
        && (!Streams.isAudit(stream)
            || !streams.isEmpty()
            || types.stream().anyMatch(type -> type.startsWith("admin-")));
  }

  /** Unreadable records match every filter, because they may have been wanted events. */
  public boolean matches(Timeline.Item item, EventCodecs codecs) {
    return matches(item, codecs, List::of) && isUrgentEnough(item, codecs);
  }

  boolean isUrgentEnough(Timeline.Item item, EventCodecs codecs) {
    return severity == Severity.INFO
        || item.asRecord()
            .map(record -> codecs.severityOfUnderlyingTrouble(record).compareTo(severity) <= 0)
            .orElse(true);
  }

  /** Ignores the severity. The text may also be in the sentence as any of the names shows it. */
  boolean matches(Timeline.Item item, EventCodecs codecs, Supplier<List<ValidatorNames>> names) {
    return item.asRecord()
        .map(
            record ->
                matches(record, codecs)
                    && (text.isEmpty() || containsSearchText(codecs.describe(record), names)))
        .orElse(true);
  }

  private boolean isInPeriod(JournalRecord record, EventCodecs codecs) {
    if (sinceMillis == 0 && untilMillis == Long.MAX_VALUE) {
      return true; // without decoding the event
    }
    long millis = codecs.occurredMillis(record);
    return millis >= sinceMillis && millis <= untilMillis;
  }

  private boolean matches(JournalRecord record, EventCodecs codecs) {
    return isInPeriod(record, codecs)
        && (types.isEmpty() || types.contains(EventCodecs.kindOf(record.manifest())))
        && (subject.isEmpty()
            || record.correlation().filter(of -> of.id().hex().startsWith(subject)).isPresent());
  }

  private boolean containsSearchText(String sentence, Supplier<List<ValidatorNames>> names) {
    return sentence.toLowerCase(Locale.ROOT).contains(text)
        || names.get().stream()
            .anyMatch(
                known -> known.nameAddressesIn(sentence).toLowerCase(Locale.ROOT).contains(text));
  }
}

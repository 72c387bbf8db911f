package org.alphadelta.cli.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.forensics.Journal;
import tools.jackson.databind.node.ObjectNode;

/** All that one event holds, as text and as JSON, and whether its hash is right. */
record FullEvent(List<String> lines, ObjectNode json, boolean isLinked) {

  /** Fails with exit code 3 if the event is missing or cannot be read. */
  static FullEvent read(Journal journal, EventId typed, EventCodecs codecs) {
    journal.requireStream(typed.stream());
    // An id from before a handover stays valid while no later stream has that name.
    String earlier = Streams.earlier(typed.stream());
    EventId wanted =
        journal.source().streams().contains(earlier)
                && journal.source().readPage(typed.stream(), 1, 1).isEmpty()
            ? new EventId(earlier, typed.sequence())
            : typed;
    Optional<StoredEntry> found = journal.source().find(wanted);
    if (found.isEmpty()) {
      throw OperatorError.no(
          "The journal has no event "
              + wanted
              + ". 'adn journal show "
              + wanted.stream()
              + " -n 1' shows the newest.");
    }
    return switch (found.get()) {
      case StoredEntry.Recorded(long sequence, JournalRecord record) ->
          of(new Timeline.Recorded(wanted, record), codecs);
      case StoredEntry.Unreadable(long sequence, String why) ->
          throw OperatorError.no(
              "Event " + wanted + " cannot be read (" + why + "). Run 'adn journal verify'.");
    };
  }

  private static FullEvent of(Timeline.Recorded recorded, EventCodecs codecs) {
    JournalRecord record = recorded.record();
    boolean linked = record.link().equals(record.expectedLink());
    ObjectNode json = RecordJson.toDisplayJson(recorded, codecs);
    List<String> lines = new ArrayList<>();
    lines.add(recorded.at() + ", " + record.manifest() + ", " + recorded.severity(codecs));
    String written = Timeline.formatTime(record.timeMillis());
    String occurred = Timeline.formatTime(codecs.occurredMillis(record));
    lines.add(occurred.equals(written) ? occurred : occurred + ", recorded at " + written);
    lines.add(codecs.describe(record));
    record.correlation().map(Correlation::toString).ifPresent(s -> lines.add("belongs to " + s));
    recorded.cause().ifPresent(cause -> lines.add("caused by " + cause));
    lines.add("link " + record.link() + (linked ? "" : ", expected " + record.expectedLink()));
    lines.add("previous link " + record.previous());
    json.path("event").toPrettyString().lines().forEach(lines::add);
    return new FullEvent(lines, json, linked);
  }
}

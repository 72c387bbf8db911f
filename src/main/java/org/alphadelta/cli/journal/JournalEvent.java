package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.forensics.Journal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code adn journal event}: shows one event in full. */
@Command(
    name = "event",
    description = "Show one event in full.",
    footer = "  adn journal event governor 7 --home node1")
final class JournalEvent extends JournalVerb {

  @Parameters(
      arity = "1..2",
      paramLabel = "STREAM SEQUENCE",
      description = "Id of the event: its stream name and sequence number, such as 'governor 7'.")
  private List<String> id = new ArrayList<>();

  @Override
  protected int runOnJournal(Journal journal) {
    EventId wanted = TypedIds.parseEventId("event", String.join(" ", id));
    journal.requireStream(wanted.stream());
    Optional<StoredEntry> found = journal.source().find(wanted);
    if (found.isEmpty()) {
      throw OperatorError.no(
          "The journal has no event "
              + wanted
              + ". 'adn journal streams' shows the length of each stream.");
    }
    return switch (found.get()) {
      case StoredEntry.Recorded(long sequence, JournalRecord record) ->
          printEvent(new Timeline.Recorded(wanted, record));
      case StoredEntry.Unreadable(long sequence, String why) ->
          throw OperatorError.no(
              "Event " + wanted + " cannot be read (" + why + "). Run 'adn journal verify'.");
    };
  }

  private int printEvent(Timeline.Recorded recorded) {
    JournalRecord record = recorded.record();
    boolean linked = record.link().equals(record.expectedLink());
    ObjectNode json = RecordJson.toDisplayJson(recorded, codecs());
    List<String> lines = new ArrayList<>();
    lines.add(recorded.at() + ", " + record.manifest() + ", " + recorded.severity(codecs()));
    String written = Timeline.formatTime(record.timeMillis());
    String occurred = Timeline.formatTime(codecs().occurredMillis(record));
    lines.add(occurred.equals(written) ? occurred : occurred + ", recorded at " + written);
    lines.add(codecs().describe(record));
    record.correlation().map(Correlation::toString).ifPresent(s -> lines.add("belongs to " + s));
    recorded.cause().ifPresent(cause -> lines.add("caused by " + cause));
    lines.add("link " + record.link() + (linked ? "" : ", expected " + record.expectedLink()));
    lines.add("previous link " + record.previous());
    json.path("event").toPrettyString().lines().forEach(lines::add);
    print(lines, json);
    return linked ? ExitCode.DONE : ExitCode.NO;
  }
}

package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.EventLocator;
import org.alphadelta.inspect.read.RecordJson;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn journal event}: shows one event in full, or finds the events at a byte offset in a
 * journal file.
 */
@Command(
    name = "event",
    description = "Show one event in full, or find the events at a byte offset in a journal file.",
    footer = {
      "  adn journal event governor 7 --home node1",
      "  adn journal event --at-byte 000003.log:1234 --home node1"
    })
final class JournalEvent extends JournalVerb {
  @Parameters(
      arity = "0..2",
      paramLabel = "STREAM SEQUENCE",
      description = "Id of the event: its stream name and sequence number, such as 'governor 7'.")
  private List<String> id = new ArrayList<>();

  @Option(
      names = "--at-byte",
      paramLabel = "FILE:BYTE",
      description =
          "File and byte offset in a stopped node's journal, as reported by 'adn journal "
              + "verify'.")
  private Optional<String> location = Optional.empty();

  JournalEvent(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) throws IOException {
    if (location.isPresent() == !id.isEmpty()) {
      throw OperatorError.usage("Give either an event id, such as 'governor 7', or --at-byte.");
    }
    return location.isPresent() ? atByte(journal, location.get()) : event(journal);
  }

  private int event(Journal journal) {
    EventId wanted = TypedIds.event("event", String.join(" ", id));
    EventFilterOptions.require(journal, wanted.stream());
    Optional<StoredEntry> found = journal.source().find(wanted);
    if (found.isEmpty()) {
      throw OperatorError.no(
          "The journal has no event "
              + wanted
              + ". 'adn journal streams' shows the length of each stream.");
    }
    return switch (found.get()) {
      case StoredEntry.Recorded(long sequence, JournalRecord record) -> show(record);
      case StoredEntry.Unreadable(long sequence, String why) ->
          throw OperatorError.no(
              "Event " + wanted + " cannot be read (" + why + "). Run 'adn journal verify'.");
    };
  }

  private int show(JournalRecord record) {
    boolean linked = record.link().equals(record.expectedLink());
    ObjectNode json = RecordJson.write(record, codecs());
    List<String> lines = new ArrayList<>();
    lines.add(record.stream() + " " + record.sequence() + ", " + record.manifest());
    lines.add(Timeline.time(record.timeMillis()));
    lines.add(codecs().sentence(record));
    record.correlation().map(Correlation::toString).ifPresent(s -> lines.add("belongs to " + s));
    record.cause().ifPresent(cause -> lines.add("caused by " + cause));
    lines.add("link " + record.link() + (linked ? "" : ", expected " + record.expectedLink()));
    lines.add("previous link " + record.previous());
    json.path("event").toPrettyString().lines().forEach(lines::add);
    print(lines, json);
    return linked ? ExitCode.DONE : ExitCode.NO;
  }

  private int atByte(Journal journal, String text) throws IOException {
    Path folder =
        journal
            .home()
            .filter(home -> !journal.running())
            .map(home -> HomeFiles.layout(home).journal())
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "--at-byte reads the journal's files. Give --home, and stop the node first."));
    int colon = text.lastIndexOf(':');
    // Start-up errors and 'verify -o json' print the file's full path, so accept that too.
    String file = text.substring(0, Math.max(0, colon)).replaceFirst("^(.*/)?journal/", "");
    Path path = folder.resolve(file);
    if (file.contains("/") || !Files.isRegularFile(path)) {
      throw OperatorError.usage(
          lenientFormat(
              "--at-byte: '%s' must have the form FILE:BYTE, where FILE is in %s.", text, folder));
    }
    long offset = offset(text.substring(colon + 1), Files.size(path));
    EventLocator.Answer answer = EventLocator.of(folder, file, offset);
    record Report(List<String> events, List<String> before, List<String> after, String damage) {}
    String damage = answer.damage().map(found -> found.what()).orElse("");
    print(
        lines(answer),
        new Report(ids(answer.at()), ids(answer.before()), ids(answer.after()), damage));
    return answer.damage().isPresent() ? ExitCode.NO : ExitCode.DONE;
  }

  private static long offset(String text, long size) {
    long offset;
    try {
      offset = Digits.toLong(text);
    } catch (IllegalArgumentException e) {
      offset = -1;
    }
    if (offset < 0 || offset >= size) {
      throw OperatorError.usage(
          "--at-byte: '" + text + "' is not a byte offset from 0 to " + (size - 1) + ".");
    }
    return offset;
  }

  private static List<String> ids(List<EventId> events) {
    return Json.list(events, EventId::toString);
  }

  private static List<String> lines(EventLocator.Answer answer) {
    List<String> lines = new ArrayList<>();
    answer
        .damage()
        .ifPresent(d -> lines.add("damaged from byte " + d.offset() + " on: " + d.what()));
    if (answer.damage().isEmpty()) {
      lines.add("belongs to " + describe(answer.at()));
    }
    lines.add("before it: " + describe(answer.before()));
    lines.add("after it: " + describe(answer.after()));
    return lines;
  }

  private static String describe(List<EventId> events) {
    return events.isEmpty() ? "no event" : String.join(", ", ids(events));
  }
}

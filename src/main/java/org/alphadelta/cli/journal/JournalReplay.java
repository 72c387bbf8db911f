package org.alphadelta.cli.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.actor.Journaled;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.StateJson;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code adn journal replay}: rebuilds the state of each event-sourced actor at a given event or
 * time.
 */
@Command(
    name = "replay",
    description =
        "Replay the journal to rebuild the state that the node's event-sourced actors had "
            + "at a given event or time. You can compare the result with the state hashes that "
            + "a running node serves at /v1/journal/state.",
    footer = {
      "  adn journal replay --home node1 --stream governor",
      "  adn journal replay --home node1 --to 2026-01-31T03:12:00Z -o json"
    })
final class JournalReplay extends JournalVerb {
  @Option(
      names = "--to",
      paramLabel = "EVENT|TIME",
      description =
          "Stop after this event, such as 'governor 7', or at this time (default: replay "
              + "all events).")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--stream",
      paramLabel = "STREAM",
      description =
          "Show only the state that is rebuilt from this event stream, as listed by 'adn "
              + "journal streams'.")
  private Optional<String> stream = Optional.empty();

  private static final JsonMapper JSON = new JsonMapper();

  private final Map<String, Journaled<?, ?>> states = new TreeMap<>();

  JournalReplay(CliContext context) {
    super(context);
    context.actors().forEach(actor -> states.put(actor.chain().stream(), actor));
  }

  @Override
  protected boolean showsNames() {
    return false;
  }

  @Override
  protected int show(Journal journal) {
    stream.ifPresent(name -> EventFilterOptions.require(journal, name));
    Optional<EventId> event =
        to.filter(TypedIds::isEvent).map(text -> TypedIds.event("--to", text));
    Optional<Instant> time =
        to.filter(text -> event.isEmpty()).map(text -> EventFilterOptions.time("--to", text));
    // Streams that have passed the --to time. They stay finished even if the clock was set back
    // later.
    Set<String> past = new HashSet<>();
    boolean[] reached = {event.isEmpty()};
    Timeline.read(
        journal.source(),
        journal.source().streams(),
        item -> {
          if (past.contains(item.at().stream())) {
            return true;
          }
          if (!(item instanceof Timeline.Told(JournalRecord record))) {
            throw OperatorError.no(
                "Cannot replay: event " + item.at() + " is unreadable. Run 'adn journal verify'.");
          }
          if (time.filter(Instant.ofEpochMilli(record.timeMillis())::isAfter).isPresent()) {
            past.add(record.stream());
            return true; // other streams may still have earlier events
          }
          replay(record);
          reached[0] |= event.filter(item.at()::equals).isPresent();
          return event.isEmpty() || !reached[0];
        });
    if (!reached[0]) {
      throw OperatorError.no("--to: the journal has no event " + event.orElseThrow() + ".");
    }
    return print();
  }

  private void replay(JournalRecord record) {
    Journaled<?, ?> state = states.get(record.stream());
    if (state == null) {
      return;
    }
    if (!(codecs().read(record) instanceof EventReading.Known known)) {
      throw new OperatorError(ExitCode.CANNOT_TELL, record.id() + ": " + codecs().sentence(record));
    }
    try {
      states.put(record.stream(), state.replay(record, known.event()));
    } catch (IllegalStateException | ClassCastException e) {
      throw OperatorError.no(
          "Cannot replay: event "
              + record.id()
              + " does not follow from the earlier events. Run 'adn journal verify'.");
    }
  }

  private int print() {
    List<Journaled<?, ?>> wanted =
        states.values().stream()
            .filter(state -> state.chain().sequence() > 0)
            .filter(state -> stream.isEmpty() || stream.get().equals(state.chain().stream()))
            .toList();
    try {
      if (format() == OutputFormat.JSON) {
        try (JsonGenerator out = generator()) {
          document(wanted, out);
        }
      } else if (wanted.isEmpty()) {
        printLine("no events");
      } else {
        for (Journaled<?, ?> state : wanted) {
          text(state);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ExitCode.DONE;
  }

  private JsonGenerator generator() throws IOException {
    return JSON.getFactory().createGenerator(new Lines()).useDefaultPrettyPrinter();
  }

  private void text(Journaled<?, ?> state) throws IOException {
    LinkChain end = state.chain();
    Hash hash = StateJson.hash(end, state.state());
    printLine(end.stream() + " " + end.sequence() + ", state " + hash);
    try (JsonGenerator out = generator()) {
      StateJson.write(state.state(), out);
    }
  }

  private static void document(List<Journaled<?, ?>> wanted, JsonGenerator out) throws IOException {
    out.writeStartObject();
    out.writeArrayFieldStart("streams");
    for (Journaled<?, ?> state : wanted) {
      out.writeStartObject();
      out.writeStringField("stream", state.chain().stream());
      out.writeStringField("sequence", String.valueOf(state.chain().sequence()));
      out.writeStringField("link", state.chain().link().hex());
      out.writeStringField("state_hash", StateJson.hash(state.chain(), state.state()).hex());
      out.writeFieldName("state");
      StateJson.write(state.state(), out);
      out.writeEndObject();
    }
    out.writeEndArray();
    out.writeEndObject();
  }

  /**
   * Prints each line as soon as it is complete, because the text of a whole state may not fit in
   * memory.
   */
  private final class Lines extends Writer {
    private final StringBuilder line = new StringBuilder();

    @Override
    public void write(char[] text, int from, int length) {
      for (int i = from; i < from + length; i++) {
        if (text[i] == '\n') {
          end();
        } else {
          line.append(text[i]);
        }
      }
    }

    private void end() {
      if (!line.isEmpty()) {
        printLine(line.toString());
      }
      line.setLength(0);
    }

    @Override
    public void flush() {
      // Only complete lines are printed, so there is nothing to flush.
    }

    @Override
    public void close() {
      end();
    }
  }
}

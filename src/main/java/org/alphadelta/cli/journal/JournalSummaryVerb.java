package org.alphadelta.cli.journal;

import java.util.List;
import java.util.Map;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.inspect.read.StreamSummary;

/** Base class of the commands that print a summary of each stream. */
abstract class JournalSummaryVerb extends JournalVerb {
  private final String none;

  /**
   * Creates the command. {@code none} is the message that text output shows for an empty journal.
   */
  JournalSummaryVerb(CliContext context, String none) {
    super(context);
    this.none = none;
  }

  abstract List<String> lines(StreamSummary stream);

  abstract Record json(StreamSummary stream);

  @Override
  protected final int show(Journal journal) {
    List<StreamSummary> streams = StreamSummary.of(journal.source());
    List<String> lines = streams.stream().flatMap(stream -> lines(stream).stream()).toList();
    print(
        lines.isEmpty() ? List.of(none) : lines, Map.of("streams", Json.list(streams, this::json)));
    return ExitCode.DONE;
  }
}

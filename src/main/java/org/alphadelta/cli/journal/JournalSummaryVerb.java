package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.JsonText;
import org.alphadelta.core.ExitCode;
import org.alphadelta.inspect.read.StreamSummary;

/** Base class of the commands that print a summary of each stream. */
abstract class JournalSummaryVerb extends JournalVerb {
  private final String none;

  /** Creates a command that prints {@code none} as text if the journal is empty. */
  JournalSummaryVerb(CliContext context, String none) {
    super(context);
    this.none = none;
  }

  abstract List<String> lines(StreamSummary stream);

  abstract ObjectNode json(StreamSummary stream);

  @Override
  protected final int show(Journal journal) {
    List<String> lines = new ArrayList<>();
    ObjectNode json = JsonText.object();
    ArrayNode streams = json.putArray("streams");
    for (StreamSummary stream : StreamSummary.of(journal.source())) {
      lines.addAll(lines(stream));
      streams.add(json(stream));
    }
    print(lines.isEmpty() ? List.of(none) : lines, json);
    return ExitCode.DONE;
  }
}

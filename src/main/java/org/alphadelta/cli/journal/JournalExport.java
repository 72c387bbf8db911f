package org.alphadelta.cli.journal;

import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.inspect.read.CanonicalJson;
import org.alphadelta.inspect.read.RecordJson;
import org.alphadelta.inspect.read.Timeline;
import picocli.CommandLine.Command;

/**
 * {@code adn journal export}: every record as a line of canonical JSON, stream by stream. The same
 * journal always gives the same bytes, whichever build reads it and from wherever.
 */
@Command(
    name = "export",
    description =
        "Print all records as canonical JSON lines, for another program or to be kept. Other"
            + " commands read them with --file.",
    footer = {
      "Examples:",
      "  adn journal export --home node1",
      "  adn journal verify --file node1.jsonl",
      ""
    })
final class JournalExport extends JournalVerb {
  JournalExport(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) {

    for (String stream : journal.source().streams()) {
      Timeline.read(
          journal.source(),
          List.of(stream),
          item ->
              switch (item) {
                case Timeline.Told told ->
                    printLine(CanonicalJson.of(RecordJson.exported(told.record())));
                case Timeline.Skipped skipped -> true; // named at the end
              });
    }
    return ExitCode.DONE;
  }
}

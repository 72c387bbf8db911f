package org.alphadelta.cli.journal;

import java.util.List;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.inspect.read.RecordJson;
import org.alphadelta.inspect.read.Timeline;
import picocli.CommandLine.Command;

/**
 * {@code adn journal export}: prints every record as one line of canonical JSON, stream by stream.
 * The output depends only on the journal, not on the build or on how the journal is read.
 */
@Command(
    name = "export",
    description =
        "Print all journal records as lines of canonical JSON, for archiving or for other "
            + "programs. The other journal commands read such a file with --file.",
    footer = {"  adn journal export --home node1", "  adn journal verify --file node1.jsonl"})
@ShowsAddresses
final class JournalExport extends JournalVerb {
  @Override
  protected int show(Journal journal) {

    for (String stream : journal.source().streams()) {
      // Unreadable records are reported on stderr after the export.
      if (!Timeline.of(journal.source(), List.of(stream))
          .records()
          .allMatch(record -> printLine(RecordJson.exported(record).toString()))) {
        break;
      }
    }
    return ExitCode.DONE;
  }
}

package org.alphadelta.cli.journal;

import java.util.List;
import java.util.stream.Gatherers;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.forensics.Journal;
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
  private static final int LINES_PER_WRITE = 100;

  @Override
  protected int runOnJournal(Journal journal) {

    RecordSource source = journal.source();
    for (String stream : source.streams()) {
      // Unreadable records are reported on stderr after the export.
      if (!Timeline.of(source, List.of(stream))
          .records()
          .map(record -> RecordJson.toExportJson(record).toString())
          .gather(Gatherers.windowFixed(LINES_PER_WRITE))
          .allMatch(this::printLines)) {
        break;
      }
    }
    return ExitCode.DONE;
  }
}

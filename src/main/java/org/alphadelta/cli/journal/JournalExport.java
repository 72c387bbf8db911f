package org.alphadelta.cli.journal;

import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.forensics.Journal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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
  @Option(
      names = "--machine",
      paramLabel = "NAME",
      description =
          "In a cluster, export this machine's own events (default: the validator's events).")
  private Optional<String> machine = Optional.empty();

  @Override
  protected int runOnJournal(Journal journal) {

    machine.ifPresent(journal::requireMachine);
    RecordSource source = journal.source();
    for (String stream : selectStreams(source)) {
      // Unreadable records are reported on stderr after the export.
      if (!Timeline.of(source, List.of(stream))
          .records()
          .allMatch(
              record ->
                  printLine(
                      RecordJson.toExportJson(record, Streams.machineOf(stream)).toString()))) {
        break;
      }
    }
    return ExitCode.DONE;
  }

  private List<String> selectStreams(RecordSource source) {
    List<String> all = source.allStreams();
    if (machine.isEmpty() && source.hasOnlyMachineStreams()) {
      return all;
    }
    if (machine.isEmpty() && all.stream().anyMatch(Streams::isOfMachine)) {
      printNote(
          "This export has the validator's events. Export each machine's own with --machine NAME.");
    }
    return all.stream().filter(stream -> Streams.machineOf(stream).equals(machine)).toList();
  }
}

package org.alphadelta.swap.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.journal.RecordForm;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalRecord;

/**
 * The records of a stream, from a running node or from a stopped node's files. Links are not
 * verified here.
 */
sealed interface SwapJournal {
  /** Empty for a stream without records. */
  List<JournalRecord> records(String stream);

  /** The node that runs, if any. */
  Optional<NodeHttpClient> node();

  record OfNode(NodeHttpClient asked) implements SwapJournal {
    private static final int PAGE = 500;

    @Override
    public List<JournalRecord> records(String stream) {
      List<JournalRecord> records = new ArrayList<>();
      while (true) {
        Optional<JsonNode> page =
            asked.find(
                "/v1/journal/streams/"
                    + stream
                    + "/events?from="
                    + (records.size() + 1)
                    + "&limit="
                    + PAGE);
        if (page.isEmpty() || page.get().path("events").isEmpty()) {
          return List.copyOf(records);
        }
        page.get().path("events").forEach(event -> records.add(record(stream, event)));
      }
    }

    @Override
    public Optional<NodeHttpClient> node() {
      return Optional.of(asked);
    }

    private static JournalRecord record(String stream, JsonNode event) {
      try {
        return RecordForm.parse(stream, event);
      } catch (IllegalArgumentException e) {
        throw OperatorError.no("the node's journal", String.valueOf(e.getMessage()), "a record");
      }
    }
  }

  /**
   * Files or a database; beside the second a node may run, which need not be the one that signs.
   */
  record OfFiles(RecordSource source, Optional<NodeHttpClient> node) implements SwapJournal {
    @Override
    public List<JournalRecord> records(String stream) {
      List<JournalRecord> records = new ArrayList<>();
      for (StoredEntry entry : source.entries(stream)) {
        switch (entry) {
          case StoredEntry.Recorded(long sequence, JournalRecord record) -> records.add(record);
          case StoredEntry.Unreadable(long sequence, String why) ->
              throw new OperatorError(
                  ExitCode.CANNOT_TELL,
                  "journal " + stream + " " + sequence + ": found " + why + ", expected a record");
        }
      }
      return List.copyOf(records);
    }
  }

  /** No file of the home changes. Exit code 4 when there is no journal. */
  static SwapJournal ofStopped(Home home) {
    return switch (StoppedJournal.read(HomeFiles.layout(home))) {
      case StoppedJournal.Read(StoppedJournal journal) ->
          new OfFiles(journal.source(), Optional.empty());
      case StoppedJournal.InUse inUse ->
          throw new OperatorError(
              ExitCode.CANNOT_TELL,
              home + ": found a node that has just started, expected to be asked again");
      case StoppedJournal.Missing missing -> throw OperatorError.of(ExitCode.CANNOT_TELL, missing);
    };
  }
}

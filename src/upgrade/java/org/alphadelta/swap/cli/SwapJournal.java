package org.alphadelta.swap.cli;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.journal.RemoteRecords;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalRecord;

/**
 * Reads journal streams from a running node, a stopped node's files or a database. It does not
 * verify the record hashes.
 */
sealed interface SwapJournal {
  /** Returns all records of a stream, or an empty list if the stream does not exist. */
  List<JournalRecord> records(String stream);

  /** Returns a client for the node, if it is running. */
  Optional<NodeHttpClient> node();

  record OfNode(NodeHttpClient client) implements SwapJournal {

    @Override
    public List<JournalRecord> records(String stream) {
      return new OfFiles(RemoteRecords.ofPublicPort(client), node()).records(stream);
    }

    @Override
    public Optional<NodeHttpClient> node() {
      return Optional.of(client);
    }
  }

  /**
   * A journal that is read directly, either from a stopped node's files or from the shared database
   * of a validator that runs on several machines. {@code node} is a client for the node on this
   * machine, if one is running.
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
                  lenientFormat(
                      "Event %s %s cannot be read (%s). Run 'adn journal verify'.",
                      stream, sequence, why));
        }
      }
      return List.copyOf(records);
    }
  }

  /**
   * Opens the journal of a stopped node without changing any file. Fails with exit code 4 if there
   * is no journal.
   */
  static SwapJournal ofStopped(Home home) {
    return switch (StoppedJournal.read(HomeFiles.layout(home))) {
      case StoppedJournal.Read(StoppedJournal journal) ->
          new OfFiles(journal.source(), Optional.empty());
      case StoppedJournal.InUse inUse ->
          throw new OperatorError(
              ExitCode.CANNOT_TELL,
              home + ": the node is still starting. Try again in a few seconds.");
      case StoppedJournal.Missing missing -> throw OperatorError.of(ExitCode.CANNOT_TELL, missing);
    };
  }
}

package org.alphadelta.operator.forensics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;

/**
 * A cluster's journal, with one machine's own streams from its disk. Their copies in the database
 * lack what the machine wrote during an outage, or just before it died.
 */
final class MachineRecords implements RecordSource {
  private final RecordSource shared;
  private final RecordSource own;

  /** The end of each own stream on the disk, by a name such as {@code node@m1}. */
  private final Map<String, HashChain> ends = new TreeMap<>();

  /** Joins the two. {@code shared} has no streams if the database is away. */
  MachineRecords(RecordSource shared, RecordSource own, String machine) {
    this.shared = shared;
    this.own = own;
    for (String stream : own.streams()) {
      long last = Streams.existsPerMachine(stream) ? own.readLastSequence(stream) : 0;
      if (last > 0) {
        Hash link =
            own.findRecordHash(new EventId(stream, last)).orElse(JournalRecord.NOTHING_BEFORE);
        ends.put(Streams.ofMachine(stream, machine), new HashChain(stream, last, link));
      }
    }
  }

  @Override
  public List<String> streams() {
    return shared.streams();
  }

  @Override
  public List<String> allStreams() {
    return Stream.concat(shared.allStreams().stream(), ends.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** A copy that has caught up is read in place of the disk, because it also has later events. */
  @Override
  public void read(String stream, long from, Visitor visitor) {
    HashChain end = ends.get(stream);
    if (end == null || hasDatabaseCaughtUp(stream, end)) {
      shared.read(stream, from, visitor);
    } else {
      own.read(end.stream(), from, visitor);
    }
  }

  private boolean hasDatabaseCaughtUp(String stream, HashChain end) {
    try {
      return shared
          .findRecordHash(new EventId(stream, end.sequence()))
          .equals(Optional.of(end.link()));
    } catch (OperatorError databaseAway) {
      return false;
    }
  }
}

package org.alphadelta.operator.forensics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;

/** Reads the evidence in a journal, without verifying it. */
public final class RecordedEvidence {
  /** More than an honest node keeps. A Byzantine node could send records for ever. */
  private static final int MAX_RECORDS = 10_000;

  private static final int MAX_STREAMS = 32;

  private RecordedEvidence() {}

  /** Returns the evidence of both chains from a node's URL or a home. */
  public static List<Evidence> readFrom(String location, CommandContext context)
      throws IOException {
    Journal journal = Journal.of(location, context);
    journal.reportIfIncomplete(line -> context.shell().printNote(location + ": " + line));
    RecordSource source = journal.source();
    List<Evidence> found = new ArrayList<>();
    AtomicInteger read = new AtomicInteger();
    // A Byzantine node could also name streams without end.
    for (String stream :
        source.streams().stream().filter(Streams::isEvidence).limit(MAX_STREAMS).toList()) {
      source.read(
          stream,
          1,
          entry -> {
            if (entry instanceof StoredEntry.Recorded recorded
                && context.codecs().decode(recorded.record()) instanceof EventReading.Known known
                && known.event() instanceof Offence offence) {
              found.add(offence.evidence());
            }
            return read.incrementAndGet() < MAX_RECORDS;
          });
    }
    return found.stream().distinct().toList();
  }
}

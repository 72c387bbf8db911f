package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.cli.CliContext;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.message.Offence;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.Streams;

/** Reads the evidence in a journal, without verifying it. */
public final class RecordedEvidence {
  /** More than an honest node keeps. A liar could send records for ever. */
  private static final int MAX_RECORDS = 10_000;

  private RecordedEvidence() {}

  /** Returns the evidence of both chains from a node's URL or a home. */
  public static List<Evidence> at(String location, CliContext context) throws IOException {
    RecordSource source = Journal.of(location, context).source();
    List<Evidence> found = new ArrayList<>();
    AtomicInteger read = new AtomicInteger();
    for (ChainKind kind : ChainKind.values()) {
      source.read(
          Streams.evidence(kind),
          1,
          entry -> {
            if (entry instanceof StoredEntry.Recorded recorded
                && context.codecs().read(recorded.record()) instanceof EventReading.Known known
                && known.event() instanceof Offence offence) {
              found.add(offence.evidence());
            }
            return read.incrementAndGet() < MAX_RECORDS;
          });
    }
    return found;
  }
}

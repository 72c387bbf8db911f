package org.alphadelta.cli.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.CliContext;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.Proposal;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.Streams;

/** Reads upgrade proposals from the journal of a running or a stopped node. */
public final class RecordedProposals {
  private RecordedProposals() {}

  /**
   * Returns the proposals as they were first recorded, oldest first. Fails with exit code 4 if the
   * home has no journal.
   */
  public static List<Proposal> of(Path home, CliContext context) throws IOException {
    List<Proposal> proposals = new ArrayList<>();
    for (StoredEntry entry : Journal.ofHome(home, context).source().entries(Streams.GOVERNOR)) {
      if (entry instanceof StoredEntry.Recorded stored
          && context.codecs().read(stored.record()) instanceof EventReading.Known known
          && known.event() instanceof GovernorEvent.ProposalRecorded recorded) {
        proposals.add(recorded.proposal());
      }
    }
    return proposals;
  }
}

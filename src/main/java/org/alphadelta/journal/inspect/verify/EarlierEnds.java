package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;

/**
 * Checks that the streams from before a handover end with exactly the records that the next
 * journal's first record names. The anchor and every later checkpoint thereby cover them too.
 */
final class EarlierEnds {
  private EarlierEnds() {}

  static List<Finding> compare(RecordSource source) {
    List<HashChain> ends = JournalHistory.readPreviousEnds(source);
    List<Finding> findings = new ArrayList<>();
    ends.forEach(end -> compareEnd(end, source).ifPresent(findings::add));
    for (String stream : source.streams().stream().filter(Streams::isEarlier).toList()) {
      long next = HashChain.findOrStart(ends, Streams.storedName(stream)).sequence() + 1;
      if (!source.readPage(stream, next, 1).isEmpty()) {
        findings.add(
            Finding.of(
                Finding.Kind.WRONG,
                new EventId(stream, next),
                "node 1 says that the stream ended before this record"));
      }
    }
    return findings;
  }

  private static Optional<Finding> compareEnd(HashChain end, RecordSource source) {
    EventId id = JournalHistory.earlierId(end);
    if (Streams.isAudit(id.stream()) && !source.streams().contains(id.stream())) {
      // A dump leaves out a long audit.
      return Optional.of(
          Finding.of(Finding.Kind.UNCHECKED, id, "this copy of the journal lacks the stream"));
    }
    Optional<Hash> found = source.findRecordHash(id);
    if (found.isEmpty()) {
      return Optional.of(
          Finding.of(Finding.Kind.ROLLED_BACK, id, "the record is missing, but node 1 names it"));
    }
    return found
        .filter(link -> !link.equals(end.link()))
        .map(
            link ->
                Finding.of(
                    Finding.Kind.REWRITTEN,
                    id,
                    "the record's hash differs from the one in node 1"));
  }
}

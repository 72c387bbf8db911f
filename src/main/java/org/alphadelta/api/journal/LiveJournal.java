package org.alphadelta.api.journal;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.alphadelta.actor.node.NodeFeed;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.inspect.verify.JournalVerifier;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalDamage;

/**
 * The journal of the node in this process. A read fails with {@link JournalDamage} as its cause if
 * a record is changed or missing.
 */
public record LiveJournal(NodePort node, EventCodecs unnamed, JournalVerifier verifier)
    implements ServedJournal {
  private static final long TIMEOUT_SECONDS = 10;
  private static final int PAGE = 500;

  @Override
  public boolean isLive() {
    return true;
  }

  @Override
  public SortedMap<String, Long> ends() {
    SortedMap<String, Long> ends = new TreeMap<>(node.journalEnds());
    ends.values().removeIf(end -> end == 0);
    return ends;
  }

  @Override
  public List<StoredEntry> read(String stream, long from, int limit) {
    return node
        .journalRecords(stream, from, limit)
        .toCompletableFuture()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join()
        .stream()
        .<StoredEntry>map(record -> new StoredEntry.Recorded(record.sequence(), record))
        .toList();
  }

  /** Later events are left out, because their causes may lie in a stream that was read earlier. */
  @Override
  public RecordSource whole() {
    SortedMap<String, Long> ends = ends();
    return new RecordSource() {
      @Override
      public List<String> streams() {
        return List.copyOf(ends.keySet());
      }

      @Override
      public void read(String stream, long from, Visitor visitor) {
        visit(stream, from, ends.getOrDefault(stream, 0L), visitor);
      }
    };
  }

  private void visit(String stream, long from, long last, RecordSource.Visitor visitor) {
    long next = from;
    while (next <= last) {
      List<StoredEntry> page = read(stream, next, PAGE);
      for (StoredEntry entry : page) {
        if (entry.sequence() > last || !visitor.take(entry)) {
          return;
        }
      }
      next = (page.isEmpty() ? last : page.getLast().sequence()) + 1;
    }
  }

  @Override
  public EventCodecs codecs() {
    EventCodecs named = unnamed.on(node.network());
    for (NodeFeed.Chain chain : node.feed().chains()) {
      named = named.knowing(chain.pair());
    }
    return named;
  }

  @Override
  public VerificationReport verify(RecordSource records) {
    try {
      return verifier.verify(records);
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof JournalDamage damage)) {
        throw e;
      }
      String what = String.valueOf(damage.getMessage());
      Finding found =
          new Finding(Finding.Kind.DAMAGED, Optional.empty(), Optional.empty(), 0, what);
      return new VerificationReport(records.streams().size(), 0, List.of(found));
    }
  }
}

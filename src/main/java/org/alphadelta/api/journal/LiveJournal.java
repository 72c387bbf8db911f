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
import org.alphadelta.inspect.read.Timeline;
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

  /** Later events are left out, because their causes may lie in a stream that was read earlier. */
  @Override
  public RecordSource records() {
    return new Snapshot(node, ends());
  }

  private record Snapshot(NodePort node, SortedMap<String, Long> ends) implements RecordSource {
    @Override
    public List<String> streams() {
      return List.copyOf(ends.keySet());
    }

    @Override
    public List<StoredEntry> page(String stream, long from, int most) {
      int limit = Math.clamp(ends.getOrDefault(stream, 0L) - from + 1, 0, most);
      // LevelDB would store the name of an unknown stream that it is asked for.
      if (from < 1 || limit == 0) {
        return List.of();
      }

      return node
          .journalRecords(stream, from, limit)
          .toCompletableFuture()
          .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .join()
          .stream()
          .<StoredEntry>map(record -> new StoredEntry.Recorded(record.sequence(), record))
          .toList();
    }

    @Override
    public void read(String stream, long from, Visitor visitor) {
      List<StoredEntry> page = page(stream, from, Timeline.PAGE);
      while (!page.isEmpty() && page.stream().allMatch(visitor::take)) {
        page = page(stream, page.getLast().sequence() + 1, Timeline.PAGE);
      }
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

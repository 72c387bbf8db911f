package org.alphadelta.node.api.journal;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodePort;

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
  public SortedMap<String, Long> lastSequences() {
    return new TreeMap<>(Maps.transformValues(nonEmptyStreamEnds(), HashChain::sequence));
  }

  private SortedMap<String, HashChain> nonEmptyStreamEnds() {
    return Maps.filterValues(node.journal().ends(), end -> end.sequence() > 0);
  }

  private static <T> T await(CompletionStage<T> read) {
    return read.toCompletableFuture().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }

  /** Later events are left out, because their causes may lie in a stream that was read earlier. */
  @Override
  public RecordSource records() {
    return new Snapshot(node.journal(), nonEmptyStreamEnds());
  }

  private record Snapshot(JournalView journal, SortedMap<String, HashChain> ends)
      implements RecordSource {

    @Override
    public List<String> streams() {
      return List.copyOf(ends.keySet());
    }

    @Override
    public Optional<Hash> findRecordHash(EventId id) {
      HashChain end = ends.get(id.stream());
      return end != null && end.sequence() == id.sequence()
          ? Optional.of(end.link())
          : RecordSource.super.findRecordHash(id);
    }

    @Override
    public List<StoredEntry> readPage(String stream, long from, int most) {
      int limit =
          Math.clamp(
              ends.getOrDefault(stream, HashChain.start(stream)).sequence() - from + 1, 0, most);
      // LevelDB would store the name of an unknown stream that it is asked for.
      if (from < 1 || limit == 0) {
        return List.of();
      }

      return await(journal.readRecords(stream, from, limit)).stream()
          .<StoredEntry>map(record -> new StoredEntry.Recorded(record.sequence(), record))
          .toList();
    }

    @Override
    public void read(String stream, long from, Visitor visitor) {
      List<StoredEntry> page = readPage(stream, from, Timeline.PAGE);
      while (!page.isEmpty() && page.stream().allMatch(visitor::visit)) {
        page = readPage(stream, page.getLast().sequence() + 1, Timeline.PAGE);
      }
    }
  }

  @Override
  public EventCodecs codecs() {
    EventCodecs named = unnamed.withNetwork(node.network());
    for (NodeFeed.Chain chain : node.feed().chains()) {
      named = named.withNetworkOfPair(chain.pair());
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
      String what = damage.kind().toString();
      Finding found =
          new Finding(Finding.Kind.DAMAGED, Optional.empty(), Optional.empty(), 0, what);
      return new VerificationReport(records.streams().size(), 0, List.of(found));
    }
  }
}

package org.alphadelta.node.api.journal;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The journal of the node in this process. A read fails with {@link JournalDamage} as its cause if
 * a record is changed or missing.
 */
public final class LiveJournal implements ServedJournal {
  private static final long TIMEOUT_SECONDS = 10;

  private final NodePort node;
  private final EventCodecs unnamed;
  private final JournalVerifier verifier;

  /** Codecs that know the networks from before the handover, once those have been read. */
  private volatile Optional<EventCodecs> ofEarlierNetworks = Optional.empty();

  private volatile Optional<Boolean> beganWithHandover = Optional.empty();

  public LiveJournal(NodePort node, EventCodecs unnamed, JournalVerifier verifier) {
    this.node = node;
    this.unnamed = unnamed;
    this.verifier = verifier;
  }

  @Override
  public boolean isLive() {
    return true;
  }

  @Override
  public SortedMap<String, Long> lastSequences() {
    return new TreeMap<>(Maps.transformValues(nonEmptyStreamEnds(), HashChain::sequence));
  }

  private SortedMap<String, HashChain> nonEmptyStreamEnds() {
    return Maps.filterValues(await(node.history().readEnds()), end -> end.sequence() > 0);
  }

  private static <T> T await(CompletionStage<T> read) {
    return read.toCompletableFuture().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }

  /** Later events are left out, because their causes may lie in a stream that was read earlier. */
  @Override
  public RecordSource records() {
    return new Snapshot(node.history(), nonEmptyStreamEnds());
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

    @Override
    public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
      long end = ends.getOrDefault(stream, HashChain.start(stream)).sequence();
      journal.skim(stream, record -> record.sequence() <= end && goesOn.test(record));
    }
  }

  @Override
  public EventCodecs codecs() {
    if (ofEarlierNetworks.isEmpty()) {
      SortedMap<String, HashChain> earlier =
          Maps.filterKeys(nonEmptyStreamEnds(), Streams::isEarlier);
      if (!earlier.isEmpty()) {
        ofEarlierNetworks =
            Optional.of(Story.codecsWithNetworks(unnamed, new Snapshot(node.history(), earlier)));
      }
    }
    EventCodecs named = ofEarlierNetworks.orElse(unnamed).withNetwork(node.network());
    for (NodeFeed.Chain chain : node.feed().chains()) {
      named = named.withNetworkOfPair(chain.pair());
    }
    return named;
  }

  @Override
  public Optional<NodeStatus> status() {
    return Optional.of(await(node.status()));
  }

  @Override
  public List<UpgradeCertificate> certificates() {
    return await(node.genesis())
        .map(
            served ->
                // A node that stays also has the certificate that leads away from its chains.
                Succession.oldestFirst(served.certificates()).stream()
                    .filter(one -> !one.source().hash().equals(served.pair().id().alpha()))
                    .toList())
        .orElse(List.of());
  }

  @Override
  public List<String> problems() {
    try {
      return findMissingEarlier(records()).stream().map(Finding::sentence).toList();
    } catch (CompletionException reportedByEveryRead) {
      return List.of();
    }
  }

  private List<Finding> findMissingEarlier(RecordSource records) {
    if (beganWithHandover.isEmpty() && records.streams().contains(Streams.NODE)) {
      beganWithHandover = Optional.of(JournalHistory.beganWithHandover(records));
    }
    return beganWithHandover.orElse(false) && !JournalHistory.hasEarlier(records)
        ? List.of(JournalHistory.MISSING)
        : List.of();
  }

  @Override
  public VerificationReport verify(RecordSource records) {
    try {
      return verifier.verify(records, findMissingEarlier(records));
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

package org.alphadelta.node.cluster;

import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.cluster.MachineMessage.JournalExcerpt;
import org.alphadelta.node.cluster.MachineMessage.JournalPart;
import org.alphadelta.node.cluster.MachineMessage.ReadJournal;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.SiblingJournals;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Reads the siblings' journals page by page, and serves this machine's. The server keeps nothing
 * between requests: a page has several parts only if it is one large record, which never changes.
 * Thread-safe.
 */
final class JournalExchange implements SiblingJournals {
  /** How long a sibling may take for one page. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Further requests fail, so that they cannot pile up behind a disk that hangs. */
  static final int MAX_OPEN_READS = 8;

  /** A bound for the tag and the length that precede a record. */
  private static final int FRAMING_BYTES = 8;

  private final MachineLink link;
  private final Function<String, Optional<ListenAddress>> running;
  private final MonotonicClock clock;
  private final Semaphore reads = new Semaphore(MAX_OPEN_READS);
  private final Map<Long, CompletableFuture<JournalPart>> awaited = new ConcurrentHashMap<>();

  /** Starts at random, so that no late answer to an earlier process fits. */
  private final AtomicLong ids = new AtomicLong(new SecureRandom().nextLong() >>> 2);

  /** {@code running} returns the address of a sibling whose heartbeats arrive. */
  JournalExchange(
      MachineLink link, Function<String, Optional<ListenAddress>> running, MonotonicClock clock) {
    this.link = link;
    this.running = running;
    this.clock = clock;
  }

  @Override
  public Optional<List<String>> readStreams(String machine) {
    return running.apply(machine).flatMap(at -> fetch(at, "", 1, 1)).map(JournalExcerpt::streams);
  }

  @Override
  public Optional<List<JournalRecord>> readRecords(
      String machine, String stream, long from, int limit) {
    return running
        .apply(machine)
        .flatMap(at -> fetch(at, stream, from, limit))
        .map(JournalExcerpt::records);
  }

  private Optional<JournalExcerpt> fetch(ListenAddress at, String stream, long from, int limit) {
    long dueMillis = clock.millis() + PATIENCE.toMillis();
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    while (received.size() <= JournalExcerpt.MAX_EXCERPT_BYTES) {
      JournalPart part =
          ask(
              at,
              new ReadJournal(ids.incrementAndGet(), stream, from, limit, received.size()),
              dueMillis);
      if (part.failed()) {
        break;
      }
      received.writeBytes(part.bytes().toArray());
      if (part.bytes().length() < MachineMessage.PART_BYTES) {
        return Codec.forType(JournalExcerpt.class)
            .decode(Bytes.of(received.toByteArray()))
            .toOptional();
      }
    }
    return Optional.empty();
  }

  private JournalPart ask(ListenAddress at, ReadJournal request, long dueMillis) {
    CompletableFuture<JournalPart> answer = new CompletableFuture<>();
    awaited.put(request.id(), answer);
    try {
      link.send(at, request);
      return answer
          .completeOnTimeout(failureOf(request), dueMillis - clock.millis(), TimeUnit.MILLISECONDS)
          .join();
    } finally {
      awaited.remove(request.id());
    }
  }

  void onPart(JournalPart part) {
    Optional.ofNullable(awaited.get(part.id())).ifPresent(answer -> answer.complete(part));
  }

  /** Answers a sibling from this machine's journal, without blocking. */
  void serve(ListenAddress to, ReadJournal request, JournalView own) {
    if (!reads.tryAcquire()) {
      link.send(to, failureOf(request));
      return;
    }
    own.readStreams()
        .thenCompose(streams -> readExcerpt(own, streams, request))
        .thenApply(excerpt -> cutPart(excerpt.canonical().toArray(), request))
        .exceptionally(unreadable -> failureOf(request))
        .thenAccept(
            part -> {
              reads.release();
              link.send(to, part);
            });
  }

  private static CompletionStage<JournalExcerpt> readExcerpt(
      JournalView own, List<String> streams, ReadJournal request) {
    if (!streams.contains(request.stream())) {
      return CompletableFuture.completedStage(new JournalExcerpt(streams, List.of()));
    }
    int limit = request.offset() > 0 ? 1 : Math.clamp(request.limit(), 1, JournalExcerpt.MAX_ITEMS);
    return own.readRecords(request.stream(), request.from(), limit)
        .thenApply(records -> new JournalExcerpt(List.of(), takeOnePart(records)));
  }

  /** Returns the leading records that fit into one part, but at least one. */
  private static List<JournalRecord> takeOnePart(List<JournalRecord> records) {
    int bytes = 0;
    for (int i = 0; i < records.size(); i++) {
      bytes += records.get(i).canonical().length() + FRAMING_BYTES;
      if (bytes >= MachineMessage.PART_BYTES) {
        return records.subList(0, Math.max(1, i));
      }
    }
    return records;
  }

  private static JournalPart cutPart(byte[] whole, ReadJournal request) {
    int start = Math.min(whole.length, request.offset());
    int end = Math.min(whole.length, start + MachineMessage.PART_BYTES);
    return new JournalPart(request.id(), false, Bytes.of(Arrays.copyOfRange(whole, start, end)));
  }

  private static JournalPart failureOf(ReadJournal request) {
    return new JournalPart(request.id(), true, Bytes.EMPTY);
  }
}

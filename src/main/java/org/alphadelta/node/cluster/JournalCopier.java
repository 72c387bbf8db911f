package org.alphadelta.node.cluster;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalFiles;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.root.JournalView;

/**
 * Copies this machine's own streams into the database, where all machines read them. The originals
 * are local, so that they can record an outage of the database. No decision depends on a copy.
 */
public final class JournalCopier implements AutoCloseable {
  /**
   * A copy of another history is replaced only after this many polls. A second process with this
   * machine's name has exited by then, so the two do not fill the table by turns.
   */
  static final int POLLS_BEFORE_REPLACING = 40;

  private static final int FAILURES_BEFORE_WARNING = 20;
  private static final long READ_SECONDS = 10;
  private static final Duration LAST_COPY = Duration.ofSeconds(1);

  private final JournalTail shared;
  private final String machine;
  private final Map<String, Integer> mismatches = new TreeMap<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().daemon().name("journal-copier").unstarted(this::run);
  private volatile Supplier<Original> original =
      () -> new Original(List.of(), (stream, from) -> List.of());

  /** Whether the last poll has copied all that it found. */
  private volatile boolean isCopied;

  /** The ends of the local streams, and a reader of the page that begins at a sequence number. */
  private record Original(
      Collection<HashChain> ends, BiFunction<String, Long, List<JournalRecord>> pages) {}

  public JournalCopier(JournalTail shared, String machine) {
    this.shared = shared;
    this.machine = machine;
  }

  public void start() {
    thread.start();
  }

  /** Copies from the running node. Returns the journal for that node to show. */
  public JournalView useRunningNodeAsSource(JournalView own) {
    original =
        () ->
            new Original(
                own.ends().values(),
                (stream, from) ->
                    own.readRecords(stream, from, Timeline.PAGE)
                        .toCompletableFuture()
                        .orTimeout(READ_SECONDS, TimeUnit.SECONDS)
                        .join());
    return new ReachableJournal(shared, own, machine, () -> isCopied);
  }

  /** Copies the stopped node's last records from the files in this directory. */
  public void useFilesAsSource(Path journal) {
    original = Suppliers.memoize(() -> readSourceFromFiles(JournalFiles.open(journal)));
  }

  private static Original readSourceFromFiles(RecordSource files) {
    List<HashChain> ends = new ArrayList<>();
    for (String stream : files.streams()) {
      long last = files.readLastSequence(stream);
      if (last > 0) {
        files
            .findRecordHash(new EventId(stream, last))
            .ifPresent(link -> ends.add(new HashChain(stream, last, link)));
      }
    }
    return new Original(
        ends,
        (stream, from) ->
            files.readPage(stream, from, Timeline.PAGE).stream()
                .flatMap(entry -> entry.asRecord().stream())
                .toList());
  }

  private void run() {
    int failures = 0;
    for (boolean isLast = false; !isLast; ) {
      isLast = Uninterruptibles.awaitUninterruptibly(closing, JournalTail.POLL_INTERVAL);
      try {
        copyNewRecords();
        failures = 0;
      } catch (RuntimeException e) {
        isCopied = false;
        // Single failures are normal while a node starts or stops.
        if (++failures == FAILURES_BEFORE_WARNING) {
          LogCode.SEAT_JOURNAL_NOT_COPIED.log(
              "cannot copy this machine's journal events to the database: {}",
              Throwables.getRootCause(e).toString());
        }
      }
    }
  }

  void copyNewRecords() {
    if (!shared.isAvailable()) {
      isCopied = false;
      return;
    }
    Original own = original.get();
    // The audit comes last, so that trouble with it cannot keep an incident from being copied.
    List<HashChain> ends =
        own.ends().stream()
            .filter(end -> Streams.existsPerMachine(end.stream()))
            .sorted(Comparator.comparing(end -> Streams.isAudit(end.stream())))
            .toList();
    ends.forEach(end -> copyNextPage(own, end));
    isCopied =
        mismatches.isEmpty()
            && ends.stream().allMatch(end -> endOfCopy(end.stream()).sequence() >= end.sequence());
  }

  private HashChain endOfCopy(String stream) {
    String name = Streams.ofMachine(stream, machine);
    return shared.ends().getOrDefault(name, HashChain.start(name));
  }

  private void copyNextPage(Original own, HashChain end) {
    HashChain copied = endOfCopy(end.stream());
    String name = copied.stream();
    if (copied.link().equals(end.link())) {
      mismatches.remove(name);
      return;
    }
    List<JournalRecord> page = readLinkedPage(own, end.stream(), copied.sequence() + 1);
    if (page.isEmpty() || !page.getFirst().previous().equals(copied.link())) {
      if (mismatches.merge(name, 1, Integer::sum) < POLLS_BEFORE_REPLACING) {
        return;
      }
      page = readLinkedPage(own, end.stream(), 1);
    }
    mismatches.remove(name);
    if (!page.isEmpty()) {
      shared.appendToMachineStream(copied, page);
    }
  }

  private static List<JournalRecord> readLinkedPage(Original own, String stream, long from) {
    List<JournalRecord> page = own.pages().apply(stream, from);
    HashChain.requireLinked(stream, from, page);
    return page;
  }

  /** Waits a moment for a last copy, which tells the other machines why this one has stopped. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread, LAST_COPY);
  }
}

package org.alphadelta.operator.forensics;

import com.google.common.base.Stopwatch;
import com.google.common.base.Throwables;
import com.google.common.base.Ticker;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.explain.ObservedJournal;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.Horizon;
import org.alphadelta.journal.inspect.read.MergedTimeline.Copy;
import org.alphadelta.journal.inspect.read.MergedTimeline.Origin;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.client.AdminFile;

/**
 * One journal of a timeline, and how far it has been read. If it is one of several, or is polled
 * for news, its failures are reported and do not end the command.
 */
public final class FollowedJournal {
  /** A page of each stream is in memory, and a source may make up streams. */
  private static final int MAX_STREAMS = 1_000;

  /**
   * A failed poll is repeated after this multiple of its duration, so that a hung node delays the
   * others less.
   */
  private static final int BACKOFF = 10;

  /** How long one reading of a node may keep the other journals waiting. It may never end. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * An incomplete journal is opened anew after this time, to find out whether it is whole again.
   */
  private static final Duration REOPENING_PAUSE = Duration.ofSeconds(2);

  private record Opened(Journal journal, ContinuityCheck records, Origin origin) {}

  private final JournalSource source;
  private final EventCodecs codecs;
  private final boolean isAlone;
  private final Consumer<String> notes;

  /** Runs while this journal is being read, and begins again with each poll. */
  private final Stopwatch spent;

  /** The last sequence number that has been read in each stream. */
  private final Map<String, Long> position = new TreeMap<>();

  /** The hash of the record at each position, unless that record is unreadable. */
  private final Map<String, Optional<Hash>> links = new TreeMap<>();

  private Optional<Opened> opened = Optional.empty();

  /** The start of the first reading, until that has succeeded. */
  private Optional<Start> unusedStart = Optional.empty();

  private Horizon horizon = new Horizon(0);
  private boolean isPolled;
  private boolean hasFailed;
  private String lastError = "";
  private long retryNanos = System.nanoTime();
  private int exitCode = ExitCode.DONE;

  /**
   * Opens nothing yet. {@code notes} receives warnings, which begin with the journal's name unless
   * it {@code isAlone} in its timeline.
   */
  public FollowedJournal(
      JournalSource source, EventCodecs codecs, boolean isAlone, Consumer<String> notes) {
    this(source, codecs, isAlone, notes, Ticker.systemTicker());
  }

  FollowedJournal(
      JournalSource source,
      EventCodecs codecs,
      boolean isAlone,
      Consumer<String> notes,
      Ticker ticker) {
    this.spent = Stopwatch.createUnstarted(ticker);
    this.source = source;
    this.codecs = codecs;
    this.isAlone = isAlone;
    this.notes = line -> notes.accept(isAlone ? line : source.name() + ": " + line);
  }

  public String name() {
    return source.name();
  }

  /** Returns the journal as it was last opened. */
  public Optional<Journal> journal() {
    return opened.map(Opened::journal);
  }

  /** Returns the names of the first opening, so that no poll looks them up again. */
  public ValidatorNames validatorNames() {
    return opened.map(open -> open.origin().names().get()).orElse(ValidatorNames.NONE);
  }

  /** Opens the journal, or refreshes it over the same connection. */
  public void open() {
    horizon = new Horizon(0);
    opened = tryRead(this::reopen).or(() -> opened);
  }

  private Opened reopen() throws IOException {
    Optional<Journal> connected =
        journal()
            .filter(known -> known.running() && lastError.isEmpty() && !isNodeStopped(known))
            .filter(known -> known.lacking().isEmpty())
            .flatMap(FollowedJournal::tryRefreshStreams);
    Journal journal =
        withTimeLimit(connected.isPresent() ? connected.get() : source.opener().open());
    if (journal.lacking().isPresent()) {
      retryNanos =
          System.nanoTime()
              + REOPENING_PAUSE.toNanos()
              + (isAlone ? 0 : BACKOFF * spent.elapsed().toNanos());
      if (isPolled && journal().flatMap(Journal::lacking).isEmpty()) {
        journal.reportIfIncomplete(notes);
      }
    }
    RecordSource records = journal.source();
    if (records.streams().size() > MAX_STREAMS) {
      throw OperatorError.no("The journal has more than " + MAX_STREAMS + " streams.");
    }
    Origin origin =
        opened
            .map(Opened::origin)
            .orElseGet(
                () ->
                    Origin.of(
                        name(),
                        records,
                        Story.codecsWithNetworks(codecs, records),
                        journal.names()));
    return new Opened(journal, new ContinuityCheck(records), origin);
  }

  private Journal withTimeLimit(Journal journal) {
    return !isAlone && journal.source() instanceof RemoteRecords remote && remote.isForeign()
        ? journal.withSource(remote.withCheckBeforeEachRequest(this::requireTimeLeft))
        : journal;
  }

  private void requireTimeLeft() {
    if (spent.isRunning() && spent.elapsed().compareTo(PATIENCE) > 0) {
      throw OperatorError.cannotTell(
          "The node has not sent its whole journal within "
              + PATIENCE.toSeconds()
              + " s. Use -n, or merge an export of it.");
    }
  }

  private static boolean isNodeStopped(Journal journal) {
    try {
      return journal.home().isPresent()
          ? AdminFile.readIfRunning(journal.home().get()).isEmpty()
          : !journal.running();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns empty if the node may have restarted with a new port and token. */
  private static Optional<Journal> tryRefreshStreams(Journal known) {
    try {
      return Optional.of(
          known.source() instanceof RemoteRecords remote
              ? known.withSource(remote.withCurrentStreams(RemoteRecords.PATIENCE))
              : known);
    } catch (OperatorError gone) {
      return Optional.empty();
    }
  }

  /**
   * Returns the journal, whose reading shows its progress and notes damage for {@link
   * #reportProblems}.
   */
  public Journal journalWithContinuityCheck(ProgressDisplay progress) {
    Opened open = opened.orElseThrow();
    return open.journal().withSource(open.records()).withProgress(progress);
  }

  /** Returns the codecs that name validators as this journal's network does. */
  public EventCodecs networkAwareCodecs() {
    return opened.orElseThrow().origin().codecs();
  }

  /**
   * Joins the incidents of a period, in the last {@code maxEvents} of each stream. The missed
   * heights of a journal that fails count as unknown.
   */
  public static IncidentStory readIncidents(
      List<FollowedJournal> journals,
      long maxEvents,
      long sinceMillis,
      long untilMillis,
      ProgressDisplay progress) {
    return IncidentStory.between(
        sinceMillis,
        untilMillis,
        (horizon, latest) -> observe(journals, maxEvents, horizon, latest, progress));
  }

  private static List<ObservedJournal> observe(
      List<FollowedJournal> journals,
      long maxEvents,
      long horizonMillis,
      long latestMillis,
      ProgressDisplay progress) {
    List<ObservedJournal> read = new ArrayList<>();
    for (FollowedJournal one : journals) {
      String name = one.isAlone ? "" : one.name();
      read.add(
          one.tryRead(
                  () ->
                      ObservedJournal.read(
                          name,
                          one.journalWithContinuityCheck(progress).source(),
                          one.networkAwareCodecs(),
                          maxEvents,
                          one.horizonAt(horizonMillis),
                          latestMillis))
              .orElseGet(
                  () -> ObservedJournal.read(name, RecordSource.of(List.of()), one.codecs, 0)));
    }
    return read;
  }

  /** Returns how many of a stream's first events a question about the time since then can skip. */
  public long countEventsBefore(long sinceMillis, RecordSource records, String stream) {
    return horizonAt(IncidentStory.firstHorizonMillis(sinceMillis))
        .findPast(records, stream)
        .last();
  }

  /** A listing and the incidents beside it share a horizon, so that each stream is skimmed once. */
  private Horizon horizonAt(long millis) {
    if (horizon.millis() != millis) {
      horizon = new Horizon(millis);
    }
    return horizon;
  }

  /** Chooses where to begin in some streams. */
  public interface Start {
    /** Returns a position, as {@link Timeline} defines it. */
    Map<String, Long> position(RecordSource records, Origin origin, List<String> streams);
  }

  /**
   * Returns the events of the wanted streams, which are read on demand, in the journal's own order.
   */
  public Iterator<Copy> read(Predicate<String> isWanted, Start start, ProgressDisplay progress) {
    unusedStart = isPolled ? unusedStart : Optional.of(start);
    return tryRead(
            () -> {
              Opened open = opened.orElseThrow();
              RecordSource records =
                  isPolled ? open.records() : ReadingProgress.of(open.records(), progress);
              List<String> streams = records.streams().stream().filter(isWanted).toList();

              Map<String, Long> from =
                  unusedStart.orElse(start).position(records, open.origin(), streams);
              from.forEach(
                  (stream, last) -> {
                    position.put(stream, last);
                    if (last > 0 && unusedStart.isPresent()) {
                      links.put(stream, records.findRecordHash(new EventId(stream, last)));
                    }
                  });
              Timeline timeline = Timeline.forwardFrom(records, from, Map.of());
              unusedStart = Optional.empty();
              return open.origin()
                  .toCopies(
                      Stream.generate(() -> readNextItem(timeline))
                          .takeWhile(Optional::isPresent)
                          .map(Optional::orElseThrow)
                          .iterator());
            })
        .orElse(Collections.emptyIterator());
  }

  private Optional<Timeline.Item> readNextItem(Timeline timeline) {
    if (!timeline.hasBufferedItem() && !tryRead(timeline::hasNext).orElse(false)) {
      return Optional.empty();
    }
    Timeline.Item item = timeline.next();
    position.put(item.at().stream(), item.last());
    links.put(item.at().stream(), item.asRecord().map(JournalRecord::link));
    return Optional.of(item);
  }

  /** Returns the events that were written since the last reading. */
  public Iterator<Copy> poll(Predicate<String> isWanted, ProgressDisplay progress) {
    isPolled = true;
    if (System.nanoTime() - retryNanos < 0) {
      return Collections.emptyIterator();
    }
    lastError = hasFailed ? lastError : "";
    hasFailed = false;
    spent.reset();
    if (tryRead(
            () -> journal().filter(known -> !known.running() && isNodeStopped(known)).isPresent())
        .orElse(true)) {
      return Collections.emptyIterator();
    }
    open();
    return read(
        isWanted,
        (records, origin, streams) -> {
          streams.stream()
              .filter(Streams::isEarlier)
              .forEach(stream -> resumeAcrossHandover(records, stream));
          return Maps.toMap(streams, stream -> resumeOrRewindIfRewritten(records, stream));
        },
        progress);
  }

  /** A handover renames the streams that have been read, and must not make them appear again. */
  private void resumeAcrossHandover(RecordSource records, String earlier) {
    String stored = Streams.storedName(earlier);
    long last = position.getOrDefault(stored, 0L);
    Optional<Hash> link = links.getOrDefault(stored, Optional.empty());
    if (!position.containsKey(earlier)
        && link.isPresent()
        && link.equals(records.findRecordHash(new EventId(earlier, last)))) {
      position.put(earlier, last);
      links.put(earlier, link);
      position.remove(stored);
      links.remove(stored);
    }
  }

  /** Goes back to the start of a stream that no longer has the last record that was read. */
  private long resumeOrRewindIfRewritten(RecordSource records, String stream) {
    long last = position.getOrDefault(stream, 0L);
    Optional<Hash> link = links.getOrDefault(stream, Optional.empty());
    // An incomplete journal does not show that a record is gone.
    if (link.isPresent()
        && journal().flatMap(Journal::lacking).isEmpty()
        && !link.equals(records.findRecordHash(new EventId(stream, last)))) {
      notes.accept("gap: " + Bookmark.describeHistoryChange(List.of(stream)));
      links.remove(stream);
      position.remove(stream);
      return 0;
    }
    return last;
  }

  /** Runs a step that reads this journal, unless an earlier step has failed. */
  public <T> Optional<T> tryRead(Callable<T> step) {
    spent.start();
    try {
      return hasFailed ? Optional.empty() : Optional.of(step.call());
    } catch (Exception e) {
      OperatorError failure = OperatorErrors.of(e);
      if (isAlone && !isPolled) {
        Throwables.throwIfUnchecked(e);
        throw failure;
      }
      String error = String.join("; ", failure.lines());
      if (!error.equals(lastError)) {
        notes.accept(error);
      }
      lastError = error;
      hasFailed = true;
      exitCode = isPolled ? exitCode : failure.exitCode();
      retryNanos = System.nanoTime() + (isAlone ? 0 : BACKOFF * spent.elapsed().toNanos());
      return Optional.empty();
    } finally {
      spent.stop();
    }
  }

  /** Reports the damage that the reading has revealed, and returns this journal's exit code. */
  public int reportProblems() {
    return Journal.worseExitCode(
        exitCode,
        opened
            .map(open -> open.journal().reportProblems(open.records(), notes))
            .orElse(ExitCode.DONE));
  }
}

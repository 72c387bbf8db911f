package org.alphadelta.forensics;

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
import org.alphadelta.access.OperatorErrors;
import org.alphadelta.access.ProgressDisplay;
import org.alphadelta.client.AdminFile;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.inspect.explain.MissedStory;
import org.alphadelta.inspect.explain.ObservedJournal;
import org.alphadelta.inspect.explain.Story;
import org.alphadelta.inspect.read.MergedTimeline.Copy;
import org.alphadelta.inspect.read.MergedTimeline.Origin;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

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
  public ValidatorNames names() {
    return opened.map(open -> open.origin().names().get()).orElse(ValidatorNames.NONE);
  }

  /** Opens the journal, or refreshes it over the same connection. */
  public void open() {
    opened = attempt(this::reopened).or(() -> opened);
  }

  private Opened reopened() throws IOException {
    Optional<Journal> connected =
        journal()
            .filter(known -> known.running() && lastError.isEmpty() && !isStopped(known))
            .filter(known -> known.lacking().isEmpty())
            .flatMap(FollowedJournal::renewed)
            .filter(known -> !known.source().hasOnlyMachines());
    Journal journal = limited(connected.isPresent() ? connected.get() : source.opener().open());
    if (journal.lacking().isPresent()) {
      retryNanos =
          System.nanoTime()
              + REOPENING_PAUSE.toNanos()
              + (isAlone ? 0 : BACKOFF * spent.elapsed().toNanos());
      if (isPolled && journal().flatMap(Journal::lacking).isEmpty()) {
        journal.reportLack(notes);
      }
    }
    RecordSource records = journal.source();
    if (records.allStreams().size() > MAX_STREAMS) {
      throw OperatorError.no("The journal has more than " + MAX_STREAMS + " streams.");
    }
    Origin origin =
        opened
            .map(Opened::origin)
            .orElseGet(
                () -> Origin.of(name(), records, Story.named(codecs, records), journal.names()));
    return new Opened(journal, new ContinuityCheck(records), origin);
  }

  private Journal limited(Journal journal) {
    return !isAlone && journal.source() instanceof RemoteRecords remote && !remote.isAdminPort()
        ? journal.through(remote.limitedBy(this::requirePatience))
        : journal;
  }

  private void requirePatience() {
    if (spent.isRunning() && spent.elapsed().compareTo(PATIENCE) > 0) {
      throw OperatorError.cannotTell(
          "The node has not sent its whole journal within "
              + PATIENCE.toSeconds()
              + " s. Use -n, or merge an export of it.");
    }
  }

  private static boolean isStopped(Journal journal) {
    try {
      return journal.home().isPresent()
          ? AdminFile.ofRunning(journal.home().get()).isEmpty()
          : !journal.running();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns empty if the node may have restarted with a new port and token. */
  private static Optional<Journal> renewed(Journal known) {
    try {
      return Optional.of(
          known.source() instanceof RemoteRecords remote
              ? known.through(RemoteRecords.of(remote.node(), remote.isAdminPort()))
              : known);
    } catch (OperatorError gone) {
      return Optional.empty();
    }
  }

  /** Returns the journal, whose reading shows its progress and notes damage for {@link #report}. */
  public Journal withChecks(ProgressDisplay progress) {
    Opened open = opened.orElseThrow();
    return open.journal().through(open.records()).counted(progress);
  }

  /** Returns the codecs that name validators as this journal's network does. */
  public EventCodecs namingCodecs() {
    return opened.orElseThrow().origin().codecs();
  }

  /**
   * Joins the incidents in the last {@code maxEvents} of each stream. The missed heights of a
   * journal that fails count as unknown.
   */
  public static MissedStory readIncidents(
      List<FollowedJournal> journals, long maxEvents, ProgressDisplay progress) {
    List<ObservedJournal> read = new ArrayList<>();
    for (FollowedJournal one : journals) {
      String name = one.isAlone ? "" : one.name();
      read.add(
          one.attempt(
                  () ->
                      ObservedJournal.read(
                          name, one.withChecks(progress).source(), one.namingCodecs(), maxEvents))
              .orElseGet(
                  () -> ObservedJournal.read(name, RecordSource.of(List.of()), one.codecs, 0)));
    }
    return MissedStory.of(read);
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
    return attempt(
            () -> {
              Opened open = opened.orElseThrow();
              RecordSource records =
                  isPolled ? open.records() : ReadingProgress.of(open.records(), progress);
              List<String> streams = records.allStreams().stream().filter(isWanted).toList();

              Map<String, Long> from =
                  unusedStart.orElse(start).position(records, open.origin(), streams);
              from.forEach(
                  (stream, last) -> {
                    position.put(stream, last);
                    if (last > 0 && unusedStart.isPresent()) {
                      links.put(stream, records.link(new EventId(stream, last)));
                    }
                  });
              Timeline timeline = Timeline.after(records, from, Map.of());
              unusedStart = Optional.empty();
              return open.origin()
                  .copies(
                      Stream.generate(() -> next(timeline))
                          .takeWhile(Optional::isPresent)
                          .map(Optional::orElseThrow)
                          .iterator());
            })
        .orElse(Collections.emptyIterator());
  }

  private Optional<Timeline.Item> next(Timeline timeline) {
    if (!timeline.hasPage() && !attempt(timeline::hasNext).orElse(false)) {
      return Optional.empty();
    }
    Timeline.Item item = timeline.next();
    position.put(item.at().stream(), item.last());
    links.put(item.at().stream(), item.readable().map(JournalRecord::link));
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
    if (attempt(() -> journal().filter(known -> !known.running() && isStopped(known)).isPresent())
        .orElse(true)) {
      return Collections.emptyIterator();
    }
    open();
    return read(
        isWanted,
        (records, origin, streams) -> Maps.toMap(streams, stream -> resumed(records, stream)),
        progress);
  }

  /** Goes back to the start of a stream that no longer has the last record that was read. */
  private long resumed(RecordSource records, String stream) {
    long last = position.getOrDefault(stream, 0L);
    Optional<Hash> link = links.getOrDefault(stream, Optional.empty());
    // An incomplete journal does not show that a record is gone.
    if (link.isPresent()
        && journal().flatMap(Journal::lacking).isEmpty()
        && !link.equals(records.link(new EventId(stream, last)))) {
      notes.accept("gap: " + Bookmark.gap(List.of(stream)));
      links.remove(stream);
      position.remove(stream);
      return 0;
    }
    return last;
  }

  /** Runs a step that reads this journal, unless an earlier step has failed. */
  public <T> Optional<T> attempt(Callable<T> step) {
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
  public int report() {
    return Journal.worse(
        exitCode,
        opened.map(open -> open.journal().report(open.records(), notes)).orElse(ExitCode.DONE));
  }
}

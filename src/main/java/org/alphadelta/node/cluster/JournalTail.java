package org.alphadelta.node.cluster;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.JournalUnavailable;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.runtime.Journaled;

/**
 * The journal that every machine of a cluster shows, whether or not it holds the seat. It polls the
 * database through a session of its own, so that no reader can cost the holder its seat. It also
 * replays each new event and checks the shared files, to know whether this machine could take over.
 */
public final class JournalTail implements JournalView, AutoCloseable {
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The server hashes all shared files for their check, so it is rarer than the polls. */
  private static final int POLLS_PER_SURVEY = 8;

  /** The SQL states of a missing privilege, and of a corrupted table or index. */
  private static final Set<String> REFUSALS = Set.of("42501", "XX001", "XX002");

  private final Database database;
  private final ValidatorId validator;
  private final TrialReplay replay;
  private final SharedJournal tables;

  /**
   * Runs the reads of HTTP clients, whose number the port limits. Interrupting a client's own
   * thread would close the session.
   */
  private final ExecutorService readers =
      Executors.newFixedThreadPool(1, Thread.ofPlatform().daemon().name("journal-reads").factory());

  private final ReentrantLock inUse = new ReentrantLock(true);
  private volatile Optional<Connection> session = Optional.empty();
  private volatile Map<SharedJournal.End, HashChain> newest = Map.of();
  private volatile boolean isAvailable;
  private volatile boolean isRefused;
  private volatile SharedStore.Survey files = SharedStore.Survey.NONE;
  private long polls;

  /**
   * Creates the view. {@code actors} are the initial states of this build's event-sourced actors.
   */
  public JournalTail(
      Database database, ValidatorId validator, EventCodecs codecs, List<Journaled<?, ?>> actors) {
    this.database = database;
    this.tables = new SharedJournal(this::queryRows, database.macs());
    this.validator = validator;
    this.replay = new TrialReplay(codecs, actors);
  }

  public void start() {
    Thread.ofPlatform().daemon().name("journal-tail").start(this::run);
  }

  private void run() {
    while (!readers.isShutdown()) {
      poll();
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    disconnect();
  }

  /**
   * Returns why this machine could not replay the journal, from memory. An outage is no such
   * reason.
   */
  public Optional<String> whyUnreadable() {
    return isRefused
        ? Optional.of("the database refuses to read the journal; see the database's log")
        : replay.findReplayFailure().or(files::forged);
  }

  /**
   * Returns a sentence about a file or a record in the database that no machine of the validator
   * wrote.
   */
  public Optional<String> describeForgery() {
    return replay.findForgery().or(files::forged).or(files::stray);
  }

  /**
   * Replays the events that the last holder wrote after the last poll.
   *
   * @throws SeatLost after giving up the seat, if this machine cannot replay them
   */
  public void replayOrReleaseSeat(HeldSeat seat) {
    // The term reads old records again, and may find one that has changed since this view read it.
    seat.whenLost()
        .thenAccept(
            why -> {
              if (RowMacs.isForgery(why)) {
                replay.reset();
              }
            });
    SharedJournal journal = new SharedJournal(seat);
    List<SharedJournal.End> ends = journal.readStreamEnds();
    Optional<String> obstacle = replayNewRecords(journal, ends);
    if (obstacle.isPresent()) {
      seat.release();
      throw seat.closeAsLost(
          PublicText.of("it cannot replay the journal").withDetails(obstacle.get()));
    }
  }

  private Optional<String> replayNewRecords(SharedJournal journal, List<SharedJournal.End> ends) {
    return replay.replayNewRecords(
        journal,
        ends.stream()
            .map(SharedJournal.End::stream)
            .filter(name -> !Streams.isOfMachine(name))
            .toList(),
        Maps.filterKeys(newest, ends::contains).values());
  }

  void poll() {
    try {
      if (session.isEmpty()) {
        connect();
      }
      List<SharedJournal.End> ends = refreshEnds();
      isAvailable = true;
      replayNewRecords(tables, ends);
      isRefused = false;
      if (polls++ % POLLS_PER_SURVEY == 0) {
        files = SharedStore.checkFileMacs(this::queryRows, database.macs());
      }
    } catch (SQLException | JournalUnavailable | OperatorError failure) {
      isAvailable = false; // the machine's poller reports the state of the database
    }
  }

  private void connect() throws SQLException {
    Connection opened = database.openSession();
    try {
      database.requireNoOtherValidator(Database.readSeat(opened), validator.hex());
      // Lost copies are made again, so readers need not wait while a replica confirms them.
      Sql.execute(opened, "SET synchronous_commit = local");
      session = Optional.of(opened);
    } catch (SQLException | RuntimeException e) {
      Database.closeQuietly(opened);
      throw e;
    }
  }

  private void disconnect() {
    Optional<Connection> old = session;
    isAvailable = false;
    session = Optional.empty();
    old.ifPresent(Database::closeQuietly);
  }

  private <T> List<T> queryRows(String sql, Sql.Row<T> read, Object... values) {
    inUse.lock();
    try {
      Connection open =
          session.orElseThrow(() -> new JournalUnavailable(new SQLException("not connected")));
      return Sql.queryRows(open, sql, read, values);
    } catch (SQLException e) {
      String state = String.valueOf(e.getSQLState());
      if (REFUSALS.contains(state) && sql.contains("event_journal")) {
        isRefused = true;
      }
      // A refused statement or a full disk (class 53) leaves the session usable.
      if (!REFUSALS.contains(state) && !state.startsWith("53")) {
        disconnect();
      }
      throw new JournalUnavailable(e);
    } finally {
      inUse.unlock();
    }
  }

  /** Reads the ends of all streams. The lock keeps an older answer from replacing a newer one. */
  private List<SharedJournal.End> refreshEnds() {
    inUse.lock();
    try {
      List<SharedJournal.End> ends = new ArrayList<>(tables.readStreamEnds());
      ends.addAll(tables.readMachineStreamEnds());
      newest =
          Maps.toMap(
              ends,
              end -> Optional.ofNullable(newest.get(end)).orElseGet(() -> readStreamEnd(end)));
      return ends;
    } finally {
      inUse.unlock();
    }
  }

  private HashChain readStreamEnd(SharedJournal.End end) {
    Optional<Hash> link = tables.findRecordHash(new EventId(end.stream(), end.sequence()));
    return new HashChain(end.stream(), end.sequence(), link.orElse(JournalRecord.NOTHING_BEFORE));
  }

  /**
   * Adds records to the copy of a machine's stream, unless that copy no longer ends at {@code
   * seen}. Record 1 begins a new history.
   */
  void appendToMachineStream(HashChain seen, List<JournalRecord> records) {
    String stream = seen.stream();
    inUse.lock();
    try {
      int history =
          refreshEnds().stream()
              .filter(end -> end.stream().equals(stream))
              .mapToInt(SharedJournal.End::history)
              .findAny()
              .orElse(0);
      if (ends().getOrDefault(stream, HashChain.start(stream)).equals(seen)) {
        tables.appendToMachineStream(
            stream, records.getFirst().sequence() == 1 ? history + 1 : history, records);
        refreshEnds();
      }
    } finally {
      inUse.unlock();
    }
  }

  @Override
  public CompletionStage<List<String>> readStreams() {
    return CompletableFuture.supplyAsync(
        () ->
            Stream.concat(
                    refreshEnds().stream().map(SharedJournal.End::stream),
                    replay.streamsThisBuildWrites().stream())
                .distinct()
                .sorted()
                .toList(),
        readers);
  }

  @Override
  public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
    return CompletableFuture.supplyAsync(
        () -> {
          List<JournalRecord> records =
              tables.readPage(stream, from, limit).stream()
                  .map(
                      entry ->
                          entry
                              .asRecord()
                              .orElseThrow(() -> JournalDamage.missing(stream, entry.sequence())))
                  .toList();
          HashChain.requireLinked(stream, from, records);
          return records;
        },
        readers);
  }

  @Override
  public SortedMap<String, HashChain> ends() {
    return new TreeMap<>(Maps.uniqueIndex(newest.values(), HashChain::stream));
  }

  @Override
  public List<Journaled<?, ?>> states() {
    return replay.states();
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public boolean isAvailable() {
    return isAvailable;
  }

  /** Does not wait, because the database may hang. The polling thread closes the session. */
  @Override
  public void close() {
    readers.shutdown();
  }
}

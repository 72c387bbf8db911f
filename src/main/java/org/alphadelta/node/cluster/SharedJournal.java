package org.alphadelta.node.cluster;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;

/**
 * The validator's journal in the database. {@link SeatJournal} writes it on the machine that
 * currently signs, and this class reads it without actors. It also reads the copies of the
 * machines' own streams.
 */
public final class SharedJournal implements RecordSource {
  /** The number of records held in memory at a time. */
  static final int PAGE = 500;

  private static final String FORGED = "its row " + RowMacs.FAILS;

  /** Jumps through the primary key from each stream's last row to the next one's. */
  private static final String ENDS =
      """
      WITH RECURSIVE entry (stream, history, sequence, written) AS NOT MATERIALIZED (%s), last AS (
        (SELECT * FROM entry ORDER BY 1 DESC, 2 DESC, 3 DESC LIMIT 1)
        UNION ALL SELECT next.* FROM last, LATERAL
          (SELECT * FROM entry WHERE stream < last.stream ORDER BY 1 DESC, 2 DESC, 3 DESC LIMIT 1) AS next)
      SELECT stream, history, sequence, server_id() || '/' || written FROM last ORDER BY stream COLLATE "C"
      """;

  private static final String INSERT =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp, adapter_manifest,
        event_ser_id, event_ser_manifest, event_payload, mac)
      SELECT stream, sequence, ?, millis, '', ?, ?, payload, mac
      FROM unnest(?, ?, ?, ?, ?) AS record (stream, sequence, millis, payload, mac)
      """;

  /** Runs queries, and reports a failure in the way that its user needs. */
  interface Session {
    <T> List<T> queryRows(String sql, Sql.Row<T> read, Object... values);
  }

  /**
   * The last row of a stream.
   *
   * @param version changes if the row may have been replaced
   */
  record End(String stream, int history, long sequence, String version) {}

  private final Session session;
  private final RowMacs macs;

  public SharedJournal(HeldSeat seat) {
    this(seat::queryRows, seat.macs());
  }

  SharedJournal(Session session, RowMacs macs) {
    this.macs = macs;
    this.session = session;
  }

  @Override
  public List<String> streams() {
    return readStreamEnds().stream().map(End::stream).toList();
  }

  @Override
  public List<String> allStreams() {
    return Stream.concat(readStreamEnds().stream(), readMachineStreamEnds().stream())
        .map(End::stream)
        .sorted()
        .toList();
  }

  @Override
  public long readLastSequence(String stream) {
    return (Streams.isOfMachine(stream) ? readMachineStreamEnds() : readStreamEnds())
        .stream()
            .filter(end -> end.stream().equals(stream))
            .mapToLong(End::sequence)
            .findAny()
            .orElse(0);
  }

  List<End> readStreamEnds() {
    return queryEnds("SELECT persistence_id, 0, sequence_number, xmin FROM event_journal", false);
  }

  List<End> readMachineStreamEnds() {
    return queryEnds("SELECT stream, history, sequence, xmin FROM machine_journal", true);
  }

  /** Leaves out the ends that no machine can have written, whose streams are never read. */
  private List<End> queryEnds(String entries, boolean ofMachines) {
    return session
        .queryRows(
            ENDS.replace("%s", entries),
            row -> new End(row.getString(1), row.getInt(2), row.getLong(3), row.getString(4)))
        .stream()
        .filter(end -> Streams.isWellFormed(end.stream()) && end.sequence() > 0)
        .filter(end -> Streams.isOfMachine(end.stream()) == ofMachines)
        .toList();
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    long next = from;
    List<StoredEntry> page;
    do {
      page = readPage(stream, next, PAGE);
      for (StoredEntry entry : page) {
        if (!visitor.visit(entry)) {
          return;
        }
        next = entry.sequence() + 1;
      }
    } while (page.size() == PAGE);
  }

  @Override
  public List<StoredEntry> readPage(String stream, long from, int limit) {
    if (Streams.isOfMachine(stream)) {
      return session.queryRows(
          "SELECT history, sequence, record, mac FROM machine_journal WHERE stream = ? AND sequence >= ?"
              + " AND history = (SELECT max(history) FROM machine_journal WHERE stream = ?)"
              + " ORDER BY sequence LIMIT ?",
          row -> verifyAndDecodeRow(stream, row),
          stream,
          from,
          stream,
          limit);
    }
    return session.queryRows(
        "SELECT 0, sequence_number, event_payload, mac"
            + " FROM event_journal WHERE persistence_id = ? AND sequence_number >= ?"
            + " ORDER BY sequence_number LIMIT ?",
        row -> verifyAndDecodeRow(stream, row),
        stream,
        from,
        limit);
  }

  /** Adds records to the copy of a machine's own stream. Repeating the call does no harm. */
  void appendToMachineStream(String stream, int history, List<JournalRecord> records) {
    session.queryRows(
        "INSERT INTO machine_journal SELECT ?, ?, * FROM unnest(?, ?, ?)"
            + " ON CONFLICT (stream, history, sequence) DO NOTHING RETURNING sequence",
        row -> row.getLong(1),
        stream,
        history,
        records.stream().mapToLong(JournalRecord::sequence).toArray(),
        records.stream().map(record -> record.canonical().toArray()).toArray(byte[][]::new),
        records.stream()
            .map(record -> macs.ofRecord(stream, history, record.sequence(), record.canonical()))
            .toArray(byte[][]::new));
  }

  /**
   * Reads the validator's whole journal.
   *
   * @throws SeatLost if a record has no valid MAC
   */
  static void requireValidMacs(HeldSeat seat) {
    SharedJournal journal = new SharedJournal(seat);
    for (String stream : journal.streams()) {
      journal.read(
          stream,
          1,
          entry -> {
            if (isForged(entry)) {
              throw seat.closeOnForgery("the journal event " + stream + ":" + entry.sequence());
            }
            return true;
          });
    }
  }

  /** Returns whether an entry stands for a row without a valid MAC. */
  static boolean isForged(StoredEntry entry) {
    return entry instanceof StoredEntry.Unreadable row && row.why().equals(FORGED);
  }

  /** This is the only way from a row to a record. The MAC is checked before anything is decoded. */
  private StoredEntry verifyAndDecodeRow(String stream, ResultSet row) throws SQLException {
    long sequence = row.getLong(2);
    Bytes payload = Sql.readBytes(row, 3);
    if (!RowMacs.matches(
        macs.ofRecord(stream, row.getInt(1), sequence, payload), row.getBytes(4))) {
      return new StoredEntry.Unreadable(sequence, FORGED);
    }
    return switch (JournalRecord.CODEC.decode(payload)) {
      case Decoded.Ok<JournalRecord> ok -> new StoredEntry.Recorded(sequence, ok.value());
      case Decoded.Malformed<JournalRecord> malformed ->
          new StoredEntry.Unreadable(sequence, malformed.rejection().sentence());
    };
  }

  /**
   * Copies a node's local journal into the database, when a single-machine validator becomes a
   * clustered validator. Records are inserted in batches of {@link #PAGE}.
   */
  static void copyIntoDatabase(RecordSource source, HeldSeat seat) {
    for (String stream : source.streams()) {
      List<JournalRecord> page = new ArrayList<>();
      source.read(
          stream,
          1,
          entry -> {
            if (!(entry instanceof StoredEntry.Recorded recorded)) {
              throw new UnsafeState("a verified journal contains an unreadable entry");
            }
            page.add(recorded.record());
            if (page.size() == PAGE) {
              insert(seat, page);
              page.clear();
            }
            return true;
          });
      insert(seat, page);
    }
  }

  /** Appends records in one statement, so that either all or none are stored. */
  static void insert(HeldSeat seat, List<JournalRecord> records) {
    seat.run(
        session -> {
          try {
            return Sql.executeReplicated(
                session,
                INSERT,
                seat.seat().holder(),
                JournalFormat.SERIALIZER,
                JournalFormat.MANIFEST,
                records.stream().map(JournalRecord::stream).toArray(String[]::new),
                records.stream().mapToLong(JournalRecord::sequence).toArray(),
                records.stream().mapToLong(JournalRecord::timeMillis).toArray(),
                records.stream().map(record -> record.canonical().toArray()).toArray(byte[][]::new),
                records.stream()
                    .map(
                        record ->
                            seat.macs()
                                .ofRecord(
                                    record.stream(), 0, record.sequence(), record.canonical()))
                    .toArray(byte[][]::new));
          } catch (SQLException e) {
            throw new SQLException(
                "a write of the journal has failed: " + DatabaseFailures.describeLoss(e).detailed(),
                e);
          }
        });
  }
}

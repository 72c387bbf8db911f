package org.alphadelta.cluster;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;

/**
 * The validator's journal in the database. {@link SeatJournal} writes it on the machine that
 * currently signs, and this class reads it without actors. It also reads the copies of the
 * machines' own streams.
 */
public final class SharedJournal implements RecordSource {
  /** The number of records held in memory at a time. */
  static final int PAGE = 500;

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
        event_ser_id, event_ser_manifest, event_payload)
      SELECT stream, sequence, ?, millis, '', ?, ?, payload
      FROM unnest(?, ?, ?, ?) AS record (stream, sequence, millis, payload)
      """;

  /** Runs queries, and reports a failure in the way that its user needs. */
  interface Session {
    <T> List<T> rows(String sql, Sql.Row<T> read, Object... values);
  }

  /**
   * The last row of a stream.
   *
   * @param version changes if the row may have been replaced
   */
  record End(String stream, int history, long sequence, String version) {}

  private final Session session;

  public SharedJournal(HeldSeat seat) {
    this(seat::rows);
  }

  SharedJournal(Session session) {
    this.session = session;
  }

  @Override
  public List<String> streams() {
    return ends().stream().map(End::stream).toList();
  }

  @Override
  public List<String> allStreams() {
    return Stream.concat(ends().stream(), machineEnds().stream())
        .map(End::stream)
        .sorted()
        .toList();
  }

  @Override
  public long last(String stream) {
    return (Streams.isOfMachine(stream) ? machineEnds() : ends())
        .stream()
            .filter(end -> end.stream().equals(stream))
            .mapToLong(End::sequence)
            .findAny()
            .orElse(0);
  }

  List<End> ends() {
    return endsOf("SELECT persistence_id, 0, sequence_number, xmin FROM event_journal");
  }

  List<End> machineEnds() {
    return endsOf("SELECT stream, history, sequence, xmin FROM machine_journal");
  }

  private List<End> endsOf(String entries) {
    return session.rows(
        ENDS.replace("%s", entries),
        row -> new End(row.getString(1), row.getInt(2), row.getLong(3), row.getString(4)));
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    long next = from;
    List<StoredEntry> page;
    do {
      page = page(stream, next, PAGE);
      for (StoredEntry entry : page) {
        if (!visitor.take(entry)) {
          return;
        }
        next = entry.sequence() + 1;
      }
    } while (page.size() == PAGE);
  }

  @Override
  public List<StoredEntry> page(String stream, long from, int limit) {
    if (Streams.isOfMachine(stream)) {
      return session.rows(
          "SELECT sequence, record FROM machine_journal WHERE stream = ? AND sequence >= ?"
              + " AND history = (SELECT max(history) FROM machine_journal WHERE stream = ?)"
              + " ORDER BY sequence LIMIT ?",
          row -> decoded(row.getLong(1), Bytes.of(row.getBytes(2))),
          stream,
          from,
          stream,
          limit);
    }
    return session.rows(
        "SELECT sequence_number, event_ser_id, event_ser_manifest, event_payload"
            + " FROM event_journal WHERE persistence_id = ? AND sequence_number >= ?"
            + " ORDER BY sequence_number LIMIT ?",
        row -> entry(row.getLong(1), row.getInt(2), row.getString(3), Bytes.of(row.getBytes(4))),
        stream,
        from,
        limit);
  }

  /** Adds records to the copy of a machine's own stream. Repeating the call does no harm. */
  void append(String stream, int history, List<JournalRecord> records) {
    session.rows(
        "INSERT INTO machine_journal SELECT ?, ?, * FROM unnest(?, ?)"
            + " ON CONFLICT (stream, history, sequence) DO NOTHING RETURNING sequence",
        row -> row.getLong(1),
        stream,
        history,
        records.stream().mapToLong(JournalRecord::sequence).toArray(),
        records.stream().map(record -> record.canonical().toArray()).toArray(byte[][]::new));
  }

  private static StoredEntry entry(long sequence, int serializer, String manifest, Bytes payload) {
    if (serializer != JournalFormat.SERIALIZER || !manifest.equals(JournalFormat.MANIFEST)) {
      return new StoredEntry.Unreadable(
          sequence, "found an event of serializer " + serializer + ", expected a journal record");
    }
    return decoded(sequence, payload);
  }

  private static StoredEntry decoded(long sequence, Bytes payload) {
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
  static void copy(RecordSource source, HeldSeat seat) {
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
            return Sql.write(
                session,
                INSERT,
                seat.seat().holder(),
                JournalFormat.SERIALIZER,
                JournalFormat.MANIFEST,
                records.stream().map(JournalRecord::stream).toArray(String[]::new),
                records.stream().mapToLong(JournalRecord::sequence).toArray(),
                records.stream().mapToLong(JournalRecord::timeMillis).toArray(),
                records.stream()
                    .map(record -> record.canonical().toArray())
                    .toArray(byte[][]::new));
          } catch (SQLException e) {
            throw new SQLException(
                "a write of the journal has failed: " + DatabaseFailures.describeLoss(e).detailed(),
                e);
          }
        });
  }
}

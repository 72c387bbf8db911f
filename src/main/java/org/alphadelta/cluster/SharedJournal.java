package org.alphadelta.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.JournalRecord;

/**
 * The validator's journal in the database. Akka Persistence JDBC writes it on the machine that
 * currently signs, and this class reads it without actors.
 */
public final class SharedJournal implements RecordSource {
  /** The number of records held in memory at a time. */
  private static final int PAGE = 500;

  private final HeldSeat seat;

  public SharedJournal(HeldSeat seat) {
    this.seat = seat;
  }

  /**
   * Returns the Akka settings for an actor system that keeps its journal in the validator's
   * database. If {@code seat} (the proof of this machine's right to sign) is empty, the system can
   * only read the journal.
   */
  public static Map<String, Object> settings(Database database, Optional<Seat> seat) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("akka.persistence.journal.plugin", "jdbc-journal");
    values.put("jdbc-journal.use-shared-db", "slick");
    // The driver's timeouts must fire first. Only their errors show that the database is at fault.
    values.put("jdbc-journal.circuit-breaker.call-timeout", "60s");
    // Failed reads for HTTP clients must not make the plugin refuse a later write.
    values.put("jdbc-journal.circuit-breaker.max-failures", Integer.MAX_VALUE);
    String slick = "akka-persistence-jdbc.shared-databases.slick.";
    values.put(slick + "profile", "slick.jdbc.PostgresProfile$");
    String pool = slick + "db.";
    values.put(pool + "driver", "org.postgresql.Driver");
    values.put(pool + "url", database.sessions().url());
    values.put(pool + "connectionTimeout", 5000);
    values.put(pool + "numThreads", 2);
    values.put(pool + "maxConnections", 2);
    values.put(pool + "minConnections", 1);
    Properties properties = database.sessions().properties(seat);
    properties
        .stringPropertyNames()
        .forEach(name -> values.put(pool + "properties." + name, properties.getProperty(name)));
    return values;
  }

  @Override
  public List<String> streams() {
    return seat.rows(
        "SELECT DISTINCT persistence_id COLLATE \"C\" FROM event_journal ORDER BY 1",
        row -> row.getString(1));
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    long next = from;
    List<StoredEntry> page;
    do {
      page = page(stream, next);
      for (StoredEntry entry : page) {
        if (!visitor.take(entry)) {
          return;
        }
        next = entry.sequence() + 1;
      }
    } while (page.size() == PAGE);
  }

  private List<StoredEntry> page(String stream, long from) {
    return seat.rows(
        "SELECT sequence_number, event_ser_id, event_ser_manifest, event_payload"
            + " FROM event_journal WHERE persistence_id = ? AND sequence_number >= ?"
            + " ORDER BY sequence_number LIMIT ?",
        row -> entry(row.getLong(1), row.getInt(2), row.getString(3), Bytes.of(row.getBytes(4))),
        stream,
        from,
        PAGE);
  }

  private static StoredEntry entry(long sequence, int serializer, String manifest, Bytes payload) {
    if (serializer != JournalFormat.SERIALIZER || !manifest.equals(JournalFormat.MANIFEST)) {
      return new StoredEntry.Unreadable(
          sequence, "found an event of serializer " + serializer + ", expected a journal record");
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
  void copyFrom(RecordSource source) {
    for (String stream : source.streams()) {
      List<JournalRecord> page = new ArrayList<>();
      source.read(
          stream,
          1,
          entry -> {
            if (!(entry instanceof StoredEntry.Recorded recorded)) {
              throw new IllegalStateException("a verified journal contains an unreadable entry");
            }
            page.add(recorded.record());
            if (page.size() == PAGE) {
              insert(page);
            }
            return true;
          });
      insert(page);
    }
  }

  private void insert(List<JournalRecord> page) {
    seat.execute(
        "INSERT INTO event_journal (persistence_id, sequence_number, writer,"
            + " write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload)"
            + " SELECT stream, sequence, 'migrated', millis, '', ?, ?, payload"
            + " FROM unnest(?, ?, ?, ?) AS record (stream, sequence, millis, payload)",
        JournalFormat.SERIALIZER,
        JournalFormat.MANIFEST,
        page.stream().map(JournalRecord::stream).toArray(String[]::new),
        page.stream().mapToLong(JournalRecord::sequence).toArray(),
        page.stream().mapToLong(JournalRecord::timeMillis).toArray(),
        page.stream().map(record -> record.canonical().toArray()).toArray(byte[][]::new));
    page.clear();
  }
}

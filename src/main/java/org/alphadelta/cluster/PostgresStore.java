package org.alphadelta.cluster;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.CommittedBlock;

/**
 * Stores a clustered validator's signing files in PostgreSQL, split into fixed-size blocks. Only
 * the machine that currently signs can write. Each write states which version of the file it
 * expects to replace. If the database has lost a write, the next write therefore fails.
 */
public final class PostgresStore implements SharedStore {

  private static final String UPDATE =
      "UPDATE file SET version = version + 1, size = ?, position = ?, last = coalesce(?, last)"
          + " WHERE name = ? AND version = ? RETURNING version";

  private final HeldSeat seat;
  private final Map<String, Long> versions = new LinkedHashMap<>();

  public PostgresStore(HeldSeat seat) {
    this.seat = seat;
  }

  @Override
  public synchronized SortedMap<String, Entry> entries() {
    return seat.run(
        session -> {
          SortedMap<String, Entry> entries = new TreeMap<>();
          try (Statement query = session.createStatement();
              ResultSet row =
                  query.executeQuery("SELECT name, version, size, position FROM file")) {
            while (row.next()) {
              versions.put(row.getString(1), row.getLong(2));
              entries.put(
                  row.getString(1),
                  new Entry(row.getLong(3), Optional.ofNullable(row.getString(4))));
            }
          }
          return entries;
        });
  }

  @Override
  public Bytes read(String name, Entry entry) {
    return seat.run(
        session -> {
          ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(entry.size()));
          try (PreparedStatement query =
              session.prepareStatement(
                  "SELECT number, content FROM block WHERE name = ?"
                      + " UNION ALL SELECT ?, last FROM file WHERE name = ?")) {
            query.setString(1, name);
            query.setInt(2, SharedStore.lastBlock(entry.size()));
            query.setString(3, name);
            try (ResultSet row = query.executeQuery()) {
              while (row.next()) {
                content.put(row.getInt(1) * BLOCK, row.getBytes(2));
              }
            }
          }
          return Bytes.of(content.array());
        });
  }

  /**
   * Writes a change to a file durably, in one SQL statement. Usually only the end of the file
   * changes, and the statement updates a single row.
   */
  @Override
  public synchronized void write(String name, Change change) {
    long seen = versions.getOrDefault(name, 0L);
    int last = SharedStore.lastBlock(change.size());
    SortedMap<Integer, Bytes> others = change.blocks().headMap(last);
    Optional<Bytes> end = Optional.ofNullable(change.blocks().get(last));
    boolean oneRow = seen > 0 && !change.whole() && others.isEmpty();
    versions.put(
        name,
        seat.run(
            session -> {
              try (PreparedStatement write =
                  session.prepareStatement(
                      oneRow ? UPDATE : "SELECT write_file(?,?,?,?,?,?,?,?)")) {
                write.setLong(1, change.size());
                write.setString(2, change.position().orElse(null));
                write.setBytes(3, end.map(Bytes::toArray).orElse(null));
                write.setString(4, name);
                write.setLong(5, seen);
                if (!oneRow) {
                  write.setBoolean(6, change.whole());
                  write.setArray(7, session.createArrayOf("integer", others.keySet().toArray()));
                  write.setArray(
                      8,
                      session.createArrayOf(
                          "bytea",
                          others.values().stream().map(Bytes::toArray).toArray(byte[][]::new)));
                }
                return version(write, name, seen);
              }
            }));
  }

  private static long version(PreparedStatement write, String name, long seen) throws SQLException {
    try (ResultSet row = write.executeQuery()) {
      Replication.requireConfirmed(write.getWarnings());
      if (!row.next()) {
        throw new SQLException(name + " is not at version " + seen);
      }
      return row.getLong(1);
    }
  }

  @Override
  public void share(ChainId chain, BlockBatch batch) {
    List<CommittedBlock> blocks = batch.committed();
    String rows = String.join(", ", Collections.nCopies(blocks.size(), "(?, ?, ?)"));
    seat.run(
        session -> {
          try (PreparedStatement insert =
              session.prepareStatement(
                  "INSERT INTO decided VALUES " + rows + " ON CONFLICT DO NOTHING")) {
            int parameter = 1;
            for (CommittedBlock one : blocks) {
              insert.setString(parameter++, chain.genesis().hex());
              insert.setLong(parameter++, one.block().height());
              insert.setBytes(parameter++, one.canonical().toArray());
            }
            insert.executeUpdate();
            Replication.requireConfirmed(insert.getWarnings());
            return true;
          }
        });
  }

  @Override
  public Optional<CommittedBlock> block(ChainId chain, long height) {
    return seat.run(
        session -> {
          try (PreparedStatement query =
                  about(
                      session,
                      "SELECT content FROM decided WHERE chain = ? AND height = ?",
                      chain,
                      height);
              ResultSet row = query.executeQuery()) {
            return row.next()
                ? Optional.of(CommittedBlock.CODEC.decode(Bytes.of(row.getBytes(1))).orThrow())
                : Optional.empty();
          }
        });
  }

  @Override
  public boolean hasBlocks(ChainId chain, long above, long upTo) {
    return seat.run(
        session -> {
          try (PreparedStatement query =
              about(
                  session,
                  "SELECT count(*) FROM decided WHERE chain = ? AND height > ? AND height <= ?",
                  chain,
                  above)) {
            query.setLong(3, upTo);
            try (ResultSet row = query.executeQuery()) {
              return row.next() && row.getLong(1) == upTo - above;
            }
          }
        });
  }

  private static PreparedStatement about(Connection session, String sql, ChainId chain, long height)
      throws SQLException {
    PreparedStatement statement = session.prepareStatement(sql);
    statement.setString(1, chain.genesis().hex());
    statement.setLong(2, height);
    return statement;
  }

  @Override
  public SigningRecovery recollection() {
    return seat.run(SigningRecovery::of);
  }

  @Override
  public void giveUp() {
    seat.giveUp();
  }

  @Override
  public SeatLost doubt(String reason) {
    return seat.doubt(reason);
  }

  @Override
  public void trust() {
    seat.trust();
  }
}

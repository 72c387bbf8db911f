package org.alphadelta.cluster;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.SharedBlocks;

/**
 * Stores a clustered validator's signing files in PostgreSQL, split into fixed-size blocks. Only
 * the machine that currently signs can write. Each write states which version of the file it
 * expects to replace. If the database has lost a write, the next write therefore fails.
 *
 * <p>All calls block. Once one has failed, it and all later calls throw {@link SeatLost}. A failed
 * write may still have been committed.
 */
final class SharedStore implements SharedBlocks {
  /** The size in bytes of the blocks into which files are split. */
  static final int BLOCK = 8192;

  /** For a signing state, the position of its last signature. */
  record Entry(Optional<String> position) {}

  /**
   * A write to a file in the database. Files are stored in fixed-size blocks, and {@code blocks}
   * holds the changed ones by index. If {@code whole} is true, they replace the entire file.
   */
  record Change(
      long size, Optional<String> position, boolean whole, SortedMap<Integer, Bytes> blocks) {
    /** Returns a change that replaces the entire file. */
    static Change whole(Bytes content, Optional<String> position) {
      SortedMap<Integer, Bytes> blocks = new TreeMap<>();
      for (int at = 0; at < content.length(); at += BLOCK) {
        blocks.put(at / BLOCK, content.slice(at, Math.min(content.length(), at + BLOCK)));
      }
      return new Change(content.length(), position, true, blocks);
    }
  }

  /**
   * Files are stored in the database in pieces of {@link #BLOCK} bytes. Returns the index of the
   * last piece of a file with this size.
   */
  static int lastBlock(long size) {
    return Math.toIntExact(Math.max(0, size - 1) / BLOCK);
  }

  private static final String UPDATE =
      "UPDATE file SET version = version + 1, size = ?, position = ?, last = coalesce(?, last)"
          + " WHERE name = ? AND version = ? RETURNING version";

  private static final String DIFFERING =
      """
      WITH whole AS MATERIALIZED (SELECT name,
        coalesce((SELECT string_agg(content, '' ORDER BY number) FROM block WHERE name = file.name), '') || last AS content
        FROM file)
      SELECT name, content FROM whole LEFT JOIN unnest(?, ?) AS copy (name, hash) USING (name)
      WHERE hash IS NULL OR hash <> encode(sha256(content), 'hex')
      """;

  private final HeldSeat seat;
  private final Map<String, Long> versions = new LinkedHashMap<>();

  SharedStore(HeldSeat seat) {
    this.seat = seat;
  }

  /**
   * Lists every shared file by name, and remembers each file's version. A later write fails if the
   * file no longer has the expected version.
   */
  synchronized SortedMap<String, Entry> entries() {
    record Stored(String name, long version, Entry entry) {}
    List<Stored> files =
        seat.rows(
            "SELECT name, version, position FROM file",
            row ->
                new Stored(
                    row.getString(1),
                    row.getLong(2),
                    new Entry(Optional.ofNullable(row.getString(3)))));
    SortedMap<String, Entry> entries = new TreeMap<>();
    for (Stored file : files) {
      versions.put(file.name(), file.version());
      entries.put(file.name(), file.entry());
    }
    return entries;
  }

  /**
   * Reads all files in one query, except those of which the caller has an equal copy. Versions
   * could not show that, because they repeat after a restore.
   *
   * @param copies the SHA-256 of each copy, by name
   */
  SortedMap<String, Bytes> readDiffering(Map<String, Hash> copies) {
    SortedMap<String, Bytes> files = new TreeMap<>();
    seat.rows(
            DIFFERING,
            row -> Map.entry(row.getString(1), Bytes.of(row.getBytes(2))),
            copies.keySet().toArray(String[]::new),
            copies.values().stream().map(Hash::hex).toArray(String[]::new))
        .forEach(file -> files.put(file.getKey(), file.getValue()));
    return files;
  }

  /**
   * Writes a change to a file durably, in one SQL statement. Usually only the end of the file
   * changes, and the statement updates a single row.
   */
  synchronized void write(String name, Change change) {
    long seen = versions.getOrDefault(name, 0L);
    int last = lastBlock(change.size());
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
    String sql = "INSERT INTO decided VALUES " + rows + " ON CONFLICT DO NOTHING";
    Object[] values =
        blocks.stream()
            .flatMap(
                one ->
                    Stream.<Object>of(
                        chain.genesis().hex(), one.block().height(), one.canonical().toArray()))
            .toArray();
    seat.run(session -> Sql.write(session, sql, values));
  }

  @Override
  public Optional<CommittedBlock> block(ChainId chain, long height) {
    return seat
        .rows(
            "SELECT content FROM decided WHERE chain = ? AND height = ?",
            row -> CommittedBlock.CODEC.decode(Bytes.of(row.getBytes(1))).orThrow(),
            chain.genesis().hex(),
            height)
        .stream()
        .findFirst();
  }

  /**
   * Returns whether the database has every decided block above {@code above} and up to {@code
   * upTo}.
   */
  boolean hasBlocks(ChainId chain, long above, long upTo) {
    String query = "SELECT count(*) FROM decided WHERE chain = ? AND height > ? AND height <= ?";
    long stored =
        seat.rows(query, row -> row.getLong(1), chain.genesis().hex(), above, upTo).getFirst();
    return stored == upTo - above;
  }

  SigningRecovery recollection() {
    return seat.run(SigningRecovery::of);
  }

  /** Releases the seat (the right to sign). This store cannot be used afterwards. */
  void giveUp() {
    seat.giveUp();
  }

  /**
   * Records that the database was rolled back, which pauses signing on all machines, and releases
   * the seat (the right to sign). Returns the exception to throw.
   */
  SeatLost doubt(String reason) {
    return seat.doubt(reason);
  }

  /**
   * Records that recovery from a database rollback is complete, and releases the seat (the right to
   * sign).
   */
  void trust() {
    seat.trust();
  }
}

package org.alphadelta.node.cluster;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.block.SharedBlocks;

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
    /**
     * Returns a change that replaces the entire file. It always has a last piece, even an empty
     * one, because the database would otherwise keep the old one.
     */
    static Change ofWholeFile(Bytes content, Optional<String> position) {
      SortedMap<Integer, Bytes> blocks = new TreeMap<>();
      for (Bytes piece : split(content, BLOCK)) {
        blocks.put(blocks.size(), piece);
      }
      return new Change(content.length(), position, true, blocks);
    }
  }

  /**
   * Files are stored in the database in pieces of {@link #BLOCK} bytes. Returns the index of the
   * last piece of a file with this size.
   */
  static int lastPieceIndex(long size) {
    return Math.toIntExact(Math.max(0, size - 1) / BLOCK);
  }

  private static final String UPDATE =
      "UPDATE file SET version = version + 1, size = ?, position = ?, last = coalesce(?, last), mac = ?"
          + " WHERE name = ? AND version = ? RETURNING version";

  private static final String DIFFERING =
      """
      WITH whole AS MATERIALIZED (SELECT name, position, mac,
        coalesce((SELECT string_agg(content, '' ORDER BY number) FROM block WHERE name = file.name), '') || last AS content
        FROM file)
      SELECT name, position, mac, content FROM whole LEFT JOIN unnest(?, ?) AS copy (name, hash) USING (name)
      WHERE hash IS NULL OR hash <> encode(sha256(content), 'hex')
      """;

  /** An SQL expression for the joined hashes of the pieces of a row of the table {@code file}. */
  static final String PIECE_HASHES_OF_FILE =
      "coalesce((SELECT string_agg(sha256(content), '' ORDER BY number) FROM block WHERE name = file.name), '') || sha256(last)";

  /** Has the server hash each piece, so that a regular check need not download the files. */
  private static final String PIECE_HASHES =
      "SELECT name, position, mac, " + PIECE_HASHES_OF_FILE + " FROM file ORDER BY name";

  /** A row of the table {@code file}, as yet unchecked. */
  private record Row(String name, Optional<String> position, Bytes mac, Bytes content) {
    private static Row of(ResultSet row) throws SQLException {
      return new Row(
          String.valueOf(row.getString(1)),
          Optional.ofNullable(row.getString(2)),
          Sql.readBytes(row, 3),
          Sql.readBytes(row, 4));
    }

    private boolean hasValidMac(RowMacs macs, FileKey key, List<Bytes> pieceHashes) {
      return RowMacs.matches(macs.ofFile(key, position, pieceHashes), mac.toArray());
    }
  }

  /**
   * The result of {@link #checkFileMacs}.
   *
   * @param forged a sentence about the first file without a valid MAC
   * @param stray a sentence about the first row whose name is no {@link FileKey}
   */
  record Survey(Optional<String> forged, Optional<String> stray) {
    static final Survey NONE = new Survey(Optional.empty(), Optional.empty());
  }

  private final HeldSeat seat;

  /** The SHA-256 of each piece of the files that this store has written. */
  private final Map<FileKey, List<Bytes>> pieceHashes = new HashMap<>();

  private final Map<String, Long> versions = new LinkedHashMap<>();

  SharedStore(HeldSeat seat) {
    this.seat = seat;
  }

  /**
   * Lists every shared file by name, and remembers each file's version. A later write fails if the
   * file no longer has the expected version.
   */
  synchronized SortedMap<String, Entry> loadEntries() {
    record Stored(String name, long version, Entry entry) {}
    List<Stored> files =
        seat.queryRows(
            "SELECT name, version, position FROM file",
            row ->
                new Stored(
                    row.getString(1),
                    row.getLong(2),
                    new Entry(Optional.ofNullable(row.getString(3)))));
    pieceHashes.clear();
    SortedMap<String, Entry> entries = new TreeMap<>();
    for (Stored file : files) {
      if (FileKey.parse(file.name()).isPresent()) {
        versions.put(file.name(), file.version());
        entries.put(file.name(), file.entry());
      }
    }
    return entries;
  }

  /**
   * Reads all files in one query, except those of which the caller has an equal copy. Versions
   * could not show that, because they repeat after a restore.
   *
   * <p>This is the only way from a row to a file's content. It skips rows whose name is no key.
   *
   * @param copies the SHA-256 of each copy, by name
   * @throws SeatLost if a file has no valid MAC
   */
  Map<FileKey, Bytes> readDifferingFiles(Map<String, Hash> copies) {
    Map<FileKey, Bytes> files = new TreeMap<>(Comparator.comparing(FileKey::name));
    for (Row row : readDifferingRows(copies)) {
      FileKey.parse(row.name())
          .ifPresent(
              key -> {
                if (!row.hasValidMac(seat.macs(), key, hashPieces(row.content()))) {
                  throw seat.closeOnForgery("the database's file " + key.name());
                }
                files.put(key, row.content());
              });
    }
    return files;
  }

  private List<Row> readDifferingRows(Map<String, Hash> copies) {
    return seat.queryRows(
        DIFFERING,
        Row::of,
        copies.keySet().toArray(String[]::new),
        copies.values().stream().map(Hash::hex).toArray(String[]::new));
  }

  /**
   * Looks for the rows that {@link #readDifferingFiles} would refuse or skip, so that the operator
   * learns of them before a takeover. It believes the server's hashes, so it only warns.
   */
  static Survey checkFileMacs(SharedJournal.Session session, RowMacs macs) {

    Optional<String> forged = Optional.empty();
    Optional<String> stray = Optional.empty();
    for (Row row : session.queryRows(PIECE_HASHES, Row::of)) {
      Optional<FileKey> key = FileKey.parse(row.name());
      String subject = "the database's file " + Sql.toPrintable(row.name());
      if (key.isEmpty()) {
        stray =
            stray.or(() -> Optional.of(subject + " is none that a cluster shares, and is ignored"));
      } else if (!row.hasValidMac(macs, key.get(), split(row.content(), Hash.LENGTH))) {
        forged = forged.or(() -> Optional.of(subject + " " + RowMacs.FAILS));
      }
    }
    return new Survey(forged, stray);
  }

  private static List<Bytes> hashPieces(Bytes content) {
    return split(content, BLOCK).stream().map(SharedStore::hash).toList();
  }

  private static Bytes hash(Bytes piece) {
    return Sha256.plain(piece).bytes();
  }

  /** Empty content has one empty piece, as in the database. */
  static List<Bytes> split(Bytes content, int size) {
    List<Bytes> pieces = new ArrayList<>();
    for (int at = 0; at == 0 || at < content.length(); at += size) {
      pieces.add(content.slice(at, Math.min(content.length(), at + size)));
    }
    return pieces;
  }

  /** Returns the MAC that a file has after a change. No byte of it comes from the database. */
  private byte[] rehashPiecesAndComputeMac(FileKey key, Change change, Supplier<Bytes> before) {
    if (change.whole()) {
      pieceHashes.put(key, new ArrayList<>(hashPieces(Bytes.EMPTY)));
    }
    List<Bytes> hashes =
        pieceHashes.computeIfAbsent(key, any -> new ArrayList<>(hashPieces(before.get())));
    hashes.addAll(
        Collections.nCopies(lastPieceIndex(change.size()) + 1 - hashes.size(), Bytes.EMPTY));
    change.blocks().forEach((number, piece) -> hashes.set(number, hash(piece)));
    return seat.macs().ofFile(key, change.position(), hashes);
  }

  /**
   * Writes a change to a file durably, in one SQL statement. Usually only the end of the file
   * changes, and the statement updates a single row.
   *
   * @param before reads the local copy, which does not have the change yet
   */
  synchronized void write(FileKey key, Change change, Supplier<Bytes> before) {
    String name = key.name();
    byte[] mac = rehashPiecesAndComputeMac(key, change, before);
    long seen = versions.getOrDefault(name, 0L);
    int last = lastPieceIndex(change.size());
    SortedMap<Integer, Bytes> others = change.blocks().headMap(last);
    Optional<Bytes> end = Optional.ofNullable(change.blocks().get(last));
    boolean oneRow = seen > 0 && !change.whole() && others.isEmpty();
    versions.put(
        name,
        seat.run(
            session -> {
              try (PreparedStatement write =
                  session.prepareStatement(
                      oneRow ? UPDATE : "SELECT write_file(?,?,?,?,?,?,?,?,?)")) {
                write.setLong(1, change.size());
                write.setString(2, change.position().orElse(null));
                write.setBytes(3, end.map(Bytes::toArray).orElse(null));
                write.setBytes(4, mac);
                write.setString(5, name);
                write.setLong(6, seen);
                if (!oneRow) {
                  write.setBoolean(7, change.whole());
                  write.setArray(8, session.createArrayOf("integer", others.keySet().toArray()));
                  write.setArray(
                      9,
                      session.createArrayOf(
                          "bytea",
                          others.values().stream().map(Bytes::toArray).toArray(byte[][]::new)));
                }
                return executeVersionedWrite(write, name, seen);
              }
            }));
  }

  private static long executeVersionedWrite(PreparedStatement write, String name, long seen)
      throws SQLException {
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
    List<CommittedBlock> blocks = batch.toCommittedBlocks();
    String rows = String.join(", ", Collections.nCopies(blocks.size(), "(?, ?, ?)"));
    String sql = "INSERT INTO decided VALUES " + rows + " ON CONFLICT DO NOTHING";
    Object[] values =
        blocks.stream()
            .flatMap(
                one ->
                    Stream.<Object>of(
                        chain.genesis().hex(), one.block().height(), one.canonical().toArray()))
            .toArray();
    seat.run(session -> Sql.executeReplicated(session, sql, values));
  }

  @Override
  public Optional<CommittedBlock> block(ChainId chain, long height) {
    return seat
        .queryRows(
            "SELECT content FROM decided WHERE chain = ? AND height = ?",
            row -> CommittedBlock.CODEC.decode(Sql.readBytes(row, 1)).toOptional(),
            chain.genesis().hex(),
            height)
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  /**
   * Returns whether the database has every decided block above {@code above} and up to {@code
   * upTo}.
   */
  boolean hasBlocks(ChainId chain, long above, long upTo) {
    String query = "SELECT count(*) FROM decided WHERE chain = ? AND height > ? AND height <= ?";
    long stored =
        seat.queryRows(query, row -> row.getLong(1), chain.genesis().hex(), above, upTo).getFirst();
    return stored == upTo - above;
  }

  SigningRecovery readRecovery() {
    return seat.run(SigningRecovery::read);
  }

  /** Releases the seat (the right to sign). This store cannot be used afterwards. */
  void releaseSeat() {
    seat.release();
  }

  /**
   * Records that the database was rolled back, which pauses signing on all machines, and releases
   * the seat (the right to sign). Returns the exception to throw.
   */
  SeatLost markRolledBack(String reason) {
    return seat.markRolledBack(reason);
  }

  /**
   * Records that recovery from a database rollback is complete, and releases the seat (the right to
   * sign).
   */
  void markRecoveredAndReleaseSeat() {
    seat.markRecoveredAndRelease();
  }
}

package org.alphadelta.node.cluster;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.jspecify.annotations.Nullable;

/** Runs single SQL statements. The {@code values} take the places of the question marks. */
final class Sql {
  /** Reads the current row of a result. */
  interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  private static final int MAX_TEXT = 500;

  private Sql() {}

  /**
   * Makes text from the database fit to be shown: one line of printable ASCII, of limited length.
   */
  static String toPrintable(@Nullable String foreign) {
    return CharMatcher.inRange(' ', '~')
        .negate()
        .replaceFrom(Ascii.truncate(Strings.nullToEmpty(foreign), MAX_TEXT, "..."), '?');
  }

  /** Reads a binary column. Null counts as empty, because the owner can drop any constraint. */
  static Bytes readBytes(ResultSet row, int column) throws SQLException {
    byte[] value = row.getBytes(column);
    return value == null ? Bytes.EMPTY : Bytes.of(value);
  }

  /** Runs a statement, and returns the number of rows that it has changed, or -1 for a query. */
  static int execute(Connection session, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = prepare(session, sql, values)) {
      statement.execute();
      return statement.getUpdateCount();
    }
  }

  /** Like {@link #execute}, but fails if a synchronous standby has not confirmed the commit. */
  static int executeReplicated(Connection session, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = prepare(session, sql, values)) {
      int changed = statement.executeUpdate();
      Replication.requireConfirmed(statement.getWarnings());
      return changed;
    }
  }

  static <T> List<T> queryRows(Connection session, String sql, Row<T> read, Object... values)
      throws SQLException {
    try (PreparedStatement query = prepare(session, sql, values);
        ResultSet row = query.executeQuery()) {
      List<T> rows = new ArrayList<>();
      while (row.next()) {
        rows.add(read.read(row));
      }
      return rows;
    }
  }

  /** Returns the first row of a query, and fails if there is none. */
  static <T> T queryRow(Connection session, String sql, Row<T> read, Object... values)
      throws SQLException {
    return queryRows(session, sql, read, values).stream()
        .findFirst()
        .orElseThrow(() -> new SQLException("a query has returned no row"));
  }

  /** Returns the first column of each row. */
  static List<String> queryStrings(Connection session, String sql, Object... values)
      throws SQLException {
    return queryRows(session, sql, row -> row.getString(1), values);
  }

  private static PreparedStatement prepare(Connection session, String sql, Object... values)
      throws SQLException {
    PreparedStatement statement = session.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }
}

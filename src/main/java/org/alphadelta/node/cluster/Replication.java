package org.alphadelta.node.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/**
 * The state of PostgreSQL's synchronous replication, as far as a role without privileges sees it.
 *
 * @param setting the value of {@code synchronous_standby_names}
 * @param connected the application names of the connected standbys
 * @param stalled whether a commit of this role has been waiting for a standby for two seconds
 */
public record Replication(String setting, List<String> connected, boolean stalled) {
  private static final String QUERY =
      """
      SELECT current_setting('synchronous_standby_names'),
        (SELECT coalesce(string_agg(application_name, E'\\n'), '') FROM pg_stat_replication)
      """;

  private static final String WAITING =
      "SELECT pid || ' ' || query_start FROM pg_stat_activity"
          + " WHERE wait_event = 'SyncRep' AND datname = current_database()";

  private static final Duration STALL = Duration.ofSeconds(2);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  /** Matches {@code [FIRST | ANY] count (names)}. Any other setting is a plain list of names. */
  private static final Pattern COUNTED =
      Pattern.compile("(?is)\\s*(?:FIRST|ANY)?\\s*\\d+\\s*\\((.*)\\)\\s*");

  private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*)\"|[^\\s,]+");

  public Replication {
    connected = List.copyOf(connected);
  }

  /** Reads the state. While a commit waits for a standby, this takes up to two seconds. */
  static Replication read(Connection open) throws SQLException {
    List<String> waiting = new ArrayList<>(Sql.queryStrings(open, WAITING));
    for (long left = STALL.dividedBy(SAMPLE_INTERVAL); left > 0 && !waiting.isEmpty(); left--) {
      Uninterruptibles.sleepUninterruptibly(SAMPLE_INTERVAL);
      waiting.retainAll(Sql.queryStrings(open, WAITING));
    }
    return Sql.queryRow(
        open,
        QUERY,
        row ->
            new Replication(
                row.getString(1), row.getString(2).lines().toList(), !waiting.isEmpty()));
  }

  /**
   * Fails if one of the warnings says that a commit was not replicated. PostgreSQL reports such a
   * commit as a success, although a failover could lose it. Other warnings and notices are
   * harmless.
   *
   * @param first the head of a chain of warnings
   */
  static void requireConfirmed(@Nullable SQLWarning first) throws SQLException {
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      // The warning has no SQLSTATE of its own, and its text depends on the server's language.
      ServerErrorMessage sent =
          warning instanceof PSQLWarning known ? known.getServerErrorMessage() : null;
      if ((sent != null && "SyncRepWaitForLSN".equals(sent.getRoutine()))
          || String.valueOf(warning.getMessage()).contains("wait for synchronous replication")) {
        throw warning;
      }
    }
  }

  /** Returns the synchronous standbys that are configured but not connected. */
  public List<String> missingStandbys() {
    Matcher counted = COUNTED.matcher(setting);
    return NAME.matcher(counted.matches() ? counted.group(1) : setting)
        .results()
        .map(name -> name.group(1) == null ? name.group() : name.group(1).replace("\"\"", "\""))
        .filter(
            name ->
                name.equals("*")
                    ? connected.isEmpty()
                    : connected.stream().noneMatch(name::equalsIgnoreCase))
        .toList();
  }

  /** Returns why no commit completes, or empty if none is stalled. */
  public Optional<String> describeStall() {
    if (!stalled) {
      return Optional.empty();
    }
    return Optional.of(
        missingStandbys().isEmpty()
            ? "commits wait for a synchronous standby that is connected but does not confirm them: "
                + setting
            : "commits wait for a synchronous standby that is not connected: "
                + String.join(", ", missingStandbys()));
  }
}

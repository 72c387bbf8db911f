package org.alphadelta.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/** Distinguishes a configuration error from a database that is temporarily unreachable. */
final class DatabaseFailures {
  /**
   * The SQLSTATE prefixes with which PostgreSQL refuses a misconfigured client. In list order, they
   * mean: wrong password or role, missing password or TLS, unknown database, missing privilege.
   */
  private static final List<String> REFUSALS = List.of("28", "08004", "3D000", "42501");

  /** Our SQLSTATE for a server whose settings can lose confirmed writes. */
  static final String UNSAFE = "AD003";

  /** Our SQLSTATE for a database that answers, but that this machine must not use as it is. */
  private static final String UNSUITABLE = "AD004";

  /** Our SQLSTATE for a database that a newer version of adn has migrated. */
  private static final String NEWER = "AD005";

  private DatabaseFailures() {}

  /** Like {@link #unsuitable}, for a schema of another version. A newer one gives exit code 11. */
  static SQLException otherSchema(ClusterSettings settings, int found) {
    String versions =
        lenientFormat(
            "schema of database %s: found version %s, expected version %s",
            settings.database(), found, Schema.VERSION);
    return found < Schema.VERSION
        ? unsuitable(versions + ". Stop all machines, and run 'adn cluster schema'.")
        : new SQLException(
            versions + ". A newer version of adn has migrated it. Use that version.", NEWER);
  }

  /**
   * Returns the failure for a database that must be corrected before this machine can use it. A
   * command prints {@code message} and exits with code 2. A running machine waits.
   */
  static SQLException unsuitable(String message) {
    return new SQLException(message, UNSUITABLE);
  }

  /**
   * Converts a database failure to a one-line error for the operator. The exit code is 2 if the
   * configuration is wrong, 11 if the schema is too new, and 5 if the database is unreachable.
   */
  static OperatorError of(ClusterSettings settings, SQLException failure) {
    String database = settings.database();
    String message = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    if (UNSAFE.equals(failure.getSQLState())) {
      return OperatorError.usage("database " + database + ": " + message);
    }
    if (NEWER.equals(failure.getSQLState())) {
      return new OperatorError(ExitCode.WRONG_BUILD, message);
    }
    if (UNSUITABLE.equals(failure.getSQLState())) {
      return OperatorError.usage(message);
    }
    return advice(failure, message)
        .map(
            advice ->
                OperatorError.usage(
                    "cannot use database " + database + ": '" + message + "'. " + advice))
        .orElseGet(
            () ->
                new OperatorError(
                    ExitCode.UNREACHABLE, outage(failure, message, settings.servers().size())));
  }

  private static String outage(SQLException failure, String message, int servers) {
    String state = failure.getSQLState();
    if (servers > 1 && "08001".equals(state)) {
      // The driver reports only the last server that it has tried.
      return "none of the "
          + servers
          + " database servers accepts writes. The last attempt: "
          + message;
    } else if (message.contains("targetServerType")) {
      return "the database accepts no writes: its server is a standby, or is set to read-only";
    } else if (failure.getCause() instanceof SocketTimeoutException) {
      return "the database is unreachable: it did not answer in time";
    }
    // Class 08 is a connection failure, and class 57 includes a server that starts or stops.
    return state == null || state.startsWith("08") || state.startsWith("57")
        ? "the database is unreachable: " + message
        : "the database refuses: " + message;
  }

  private static Optional<String> advice(SQLException failure, String message) {
    if (message.contains("unsupported startup parameter")) {
      return Optional.of("Connect directly to PostgreSQL, not through a connection pooler.");
    }
    // The driver uses the same SQLSTATE for certificate errors and for a lost connection.
    if (isOfCertificate(failure) || message.contains("HostnameVerifier")) {
      return Optional.of(
          "The server needs a certificate for this host that is signed by the "
              + "configured authority.");
    }
    return REFUSALS.stream()
        .filter(String.valueOf(failure.getSQLState())::startsWith)
        .findFirst()
        .map(any -> "Check the database name, user, password and TLS settings.");
  }

  private static boolean isOfCertificate(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof GeneralSecurityException || (cause != null && isOfCertificate(cause));
  }
}

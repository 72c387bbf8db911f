package org.alphadelta.node.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;

/** Distinguishes a configuration error from a database that is temporarily unreachable. */
final class DatabaseFailures {
  /**
   * The SQLSTATE prefixes with which PostgreSQL refuses a misconfigured client. In list order, they
   * mean: wrong password or role, missing password or TLS, unknown database, missing privilege.
   */
  private static final List<String> REFUSALS = List.of("28", "08004", "3D000", "42501");

  /** Our SQLSTATE for a statement of a machine that no longer holds the seat. */
  static final String FENCED = "AD001";

  /** Our SQLSTATE for a server whose settings can lose confirmed writes. */
  static final String UNSAFE = "AD003";

  /** Our SQLSTATE for a database that answers, but that this machine must not use as it is. */
  private static final String UNSUITABLE = "AD004";

  /** Our SQLSTATE for a server whose commits wait for a synchronous standby. */
  static final String STALLED = "AD006";

  /** Our SQLSTATE for a database that a newer version of adn has migrated. */
  private static final String NEWER = "AD005";

  private DatabaseFailures() {}

  /**
   * Returns why a machine cannot use its database. The details are the message of {@link
   * #toOperatorError}.
   */
  static PublicText describeOutage(ClusterSettings settings, SQLException failure) {
    OperatorError error = toOperatorError(settings, failure);
    return kindOfOutage(failure, error).withDetails(error);
  }

  private static PublicText kindOfOutage(SQLException failure, OperatorError error) {
    String state = String.valueOf(failure.getSQLState());
    if (state.equals(STALLED)) {
      return PublicText.of("the database's commits wait for a synchronous standby");
    } else if (state.equals(UNSAFE)) {
      return PublicText.of("the database's settings can lose confirmed writes");
    } else if (state.equals(NEWER)) {
      return PublicText.of("a newer version of adn has migrated the database");
    } else if (error.exitCode() == ExitCode.USAGE) {
      return PublicText.of("the database does not match this machine's login, keys or version");
    } else if (String.valueOf(failure.getMessage()).contains("targetServerType")) {
      return PublicText.of("the database accepts no writes");
    }
    return isOutage(failure)
        ? PublicText.of("the database is unreachable")
        : PublicText.of("the database refuses a statement");
  }

  /** Class 08 is a connection failure, and class 57 includes a server that starts or stops. */
  private static boolean isOutage(SQLException failure) {
    String state = failure.getSQLState();
    return state == null || state.startsWith("08") || state.startsWith("57");
  }

  /**
   * Returns why a statement has cost the seat. SQLSTATE 08 and 57P mean a broken and an ended
   * session.
   */
  static PublicText describeLoss(SQLException failure) {
    String said =
        String.valueOf(failure.getMessage())
            .lines()
            .findFirst()
            .orElse("")
            .replaceAll("^(ERROR|FATAL): |[.]$", "")
            .replaceFirst("held by $", "held by no machine");
    if (failure.getSQLState() == null && failure.getCause() instanceof SQLException cause) {
      return describeLoss(cause).withDetails(said);
    }
    String state = String.valueOf(failure.getSQLState());
    if (state.matches("(08|57P).*")) {
      PublicText ended = PublicText.of("its connection to the database ended");
      return ended.withDetails(ended + " (" + said + ")");
    }
    return state.equals(FENCED)
        ? PublicText.of("the database no longer accepts its epoch").withDetails(said)
        : PublicText.of("the database did not confirm a statement").withDetails(said);
  }

  /**
   * Like {@link #unsuitableError}, for a schema of another version. A newer one gives exit code 11.
   */
  static SQLException wrongSchemaError(ClusterSettings settings, int found) {
    String versions =
        lenientFormat(
            "schema of database %s: found version %s, expected version %s",
            settings.database(), found, Schema.VERSION);
    return found < Schema.VERSION
        ? unsuitableError(versions + ". Stop all machines, and run 'adn cluster schema'.")
        : new SQLException(
            versions + ". A newer version of adn has migrated it. Use that version.", NEWER);
  }

  /**
   * Returns the failure for a database that must be corrected before this machine can use it. A
   * command prints {@code message} and exits with code 2. A running machine waits.
   */
  static SQLException unsuitableError(String message) {
    return new SQLException(message, UNSUITABLE);
  }

  /**
   * Converts a database failure to a one-line error for the operator. The exit code is 2 if the
   * configuration is wrong, 11 if the schema is too new, and 5 if the database is unreachable.
   */
  static OperatorError toOperatorError(ClusterSettings settings, SQLException failure) {
    String database = settings.database();
    String message = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    if (UNSAFE.equals(failure.getSQLState())) {
      return OperatorError.usage("database " + database + ": " + message);
    }
    if (NEWER.equals(failure.getSQLState())) {
      return new OperatorError(ExitCode.WRONG_BUILD, message);
    }
    if (UNSUITABLE.equals(failure.getSQLState()) || STALLED.equals(failure.getSQLState())) {
      return OperatorError.usage(message);
    }
    return findAdvice(failure, message)
        .map(
            advice ->
                OperatorError.usage(
                    "cannot use database " + database + ": '" + message + "'. " + advice))
        .orElseGet(
            () ->
                new OperatorError(
                    ExitCode.UNREACHABLE,
                    formatOutage(failure, message, settings.servers().size())));
  }

  private static String formatOutage(SQLException failure, String message, int servers) {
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
    return isOutage(failure)
        ? "the database is unreachable: " + message
        : "the database refuses: " + message;
  }

  private static Optional<String> findAdvice(SQLException failure, String message) {
    if (message.contains("unsupported startup parameter")) {
      return Optional.of("Connect directly to PostgreSQL, not through a connection pooler.");
    }
    // The driver uses the same SQLSTATE for certificate errors and for a lost connection.
    if (isCertificateFailure(failure) || message.contains("HostnameVerifier")) {
      return Optional.of(
          "The server needs a certificate for this host that is signed by the "
              + "configured authority.");
    }
    return REFUSALS.stream()
        .filter(String.valueOf(failure.getSQLState())::startsWith)
        .findFirst()
        .map(any -> "Check the database name, user, password and TLS settings.");
  }

  private static boolean isCertificateFailure(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof GeneralSecurityException
        || (cause != null && isCertificateFailure(cause));
  }
}

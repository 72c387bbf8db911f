package org.alphadelta.cluster;

import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/** Tells an operator's mistake from a database that may answer later. */
final class DatabaseFailures {
  /**
   * Beginnings of SQLSTATE: wrong password or role; no password or no TLS; no such database; no
   * right.
   */
  private static final List<String> REFUSALS = List.of("28", "08004", "3D000", "42501");

  /** SQLSTATE of a server that may forget what it has confirmed. */
  static final String UNSAFE = "AD003";

  private DatabaseFailures() {}

  /** One line; exit code 2 when waiting does not help, else 5. */
  static OperatorError of(String database, SQLException failure) {
    String said = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    if (UNSAFE.equals(failure.getSQLState())) {
      return new OperatorError(ExitCode.USAGE, "database " + database + ": " + said);
    }
    return expected(failure, said)
        .map(expected -> OperatorError.usage("database " + database, "'" + said + "'", expected))
        .orElseGet(() -> new OperatorError(ExitCode.UNREACHABLE, "the database: " + said));
  }

  private static Optional<String> expected(SQLException failure, String said) {
    if (said.contains("unsupported startup parameter")) {
      return Optional.of("PostgreSQL itself, and no connection pooler");
    }
    // The driver has one state for these and for a lost connection.
    if (isOfCertificate(failure) || said.contains("HostnameVerifier")) {
      return Optional.of("a certificate for this host, signed by the authority");
    }
    return REFUSALS.stream()
        .filter(String.valueOf(failure.getSQLState())::startsWith)
        .findFirst()
        .map(any -> "access for a node");
  }

  private static boolean isOfCertificate(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof GeneralSecurityException || (cause != null && isOfCertificate(cause));
  }
}

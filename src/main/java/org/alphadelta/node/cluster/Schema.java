package org.alphadelta.node.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.alphadelta.core.OperatorError;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.postgresql.ds.PGSimpleDataSource;

/** Creates and upgrades the tables of a validator's database with Flyway migrations. */
public final class Schema {
  /** The resource directory of this build's migrations. */
  public static final String MIGRATIONS = "adn-schema";

  static final String NAME = "adn";
  public static final int VERSION = 8;

  private Schema() {}

  /**
   * Applies all missing migrations in one transaction and returns their number.
   *
   * @param owner the connection settings of the database's owner
   * @param node the role that the nodes use, which is granted the privileges that they need
   * @param location the Flyway location of the migrations
   * @throws OperatorError if the database refuses, or has migrations that this build lacks
   */
  public static int migrate(ClusterSettings owner, String node, String location) {
    Sessions sessions = new Sessions(owner);
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(sessions.url());
    try {
      Properties login = sessions.loginProperties();
      for (String name : login.stringPropertyNames()) {
        source.setProperty(name, login.getProperty(name));
      }
      source.getConnection().close();
      return Flyway.configure()
          .dataSource(source)
          .schemas(NAME)
          .locations(location)
          .failOnMissingLocations(true)
          .placeholders(Map.of("node", node))
          .ignoreMigrationPatterns(new String[0])
          .group(true)
          .load()
          .migrate()
          .migrationsExecuted;
    } catch (SQLException e) {
      throw DatabaseFailures.toOperatorError(owner, e);
    } catch (FlywayException e) {
      throw OperatorError.usage(
          lenientFormat(
              "cannot migrate the schema of database %s: '%s'. It must have version %s or earlier,"
                  + " and role %s must be allowed to change it.",
              owner.database(), describeRootCause(e), VERSION, owner.user()));
    }
  }

  private static String describeRootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null
        ? describeRootCause(cause)
        : String.valueOf(failure.getMessage())
            .lines()
            .limit(2)
            .map(String::strip)
            .collect(Collectors.joining(" "));
  }
}

package org.alphadelta.cluster;

import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.alphadelta.core.OperatorError;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.postgresql.ds.PGSimpleDataSource;

/** The tables of a validator's database, made and changed by Flyway's versioned migrations. */
public final class Schema {
  /** Where this build's migrations are, among its resources. */
  public static final String MIGRATIONS = "adn-schema";

  static final String NAME = "adn";
  public static final int VERSION = 2;

  private Schema() {}

  /**
   * Applies what is missing, all or nothing; returns how many migrations that were.
   *
   * @param owner how the owner of the database reaches it
   * @param node the role of the nodes, which gets the rights that they need
   * @param location of the migrations, as Flyway names it
   * @throws CommandFailure when the database refuses, or has migrations that this build lacks
   */
  public static int migrate(ClusterSettings owner, String node, String location) {
    Sessions sessions = new Sessions(owner);
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(sessions.url());
    try {
      Properties login = sessions.login();
      for (String name : login.stringPropertyNames()) {
        source.setProperty(name, login.getProperty(name));
      }
      source.getConnection().close();
      return Flyway.configure()
          .dataSource(source)
          .schemas(NAME)
          .locations(location)
          .placeholders(Map.of("node", node))
          .ignoreMigrationPatterns(new String[0])
          // The first version was a script, which left no history.
          .baselineOnMigrate(true)
          .group(true)
          .load()
          .migrate()
          .migrationsExecuted;
    } catch (SQLException e) {
      throw new Database(owner).failure(e);
    } catch (FlywayException e) {
      throw OperatorError.usage(
          "schema of database " + owner.database(),
          "'" + reason(e) + "'",
          "one of version " + VERSION + " or earlier, that " + owner.user() + " may change");
    }
  }

  private static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null
        ? reason(cause)
        : String.valueOf(failure.getMessage())
            .lines()
            .limit(2)
            .map(String::strip)
            .collect(Collectors.joining(" "));
  }
}

package org.alphadelta.cli.cluster;

import java.sql.SQLException;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import picocli.CommandLine.Mixin;

/** Base class of the commands that use the database configured in a home. */
abstract class DatabaseCommand extends AdnCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Override
  protected final int run() throws ConfigException {
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    Database database = Database.ofValidator(config);
    try {
      return run(database, config);
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  /** Runs the command against the database and returns its exit code. */
  abstract int run(Database database, NodeConfig config) throws SQLException;
}

package org.alphadelta.cli.cluster;

import java.sql.SQLException;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Overview;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code adn cluster status}: shows which machine signs and which machines are running, according
 * to the database.
 */
@Command(
    name = "status",
    description =
        "For a validator that runs on several machines, show whether it signs, the state of "
            + "each machine, and the last takeovers. Exits with 3 if nothing is being signed, a machine is down or far behind, or failovers are not synchronous as declared. Exits with "
            + "5 if the database is unreachable.",
    footer = "  adn cluster status --home node1")
final class ClusterStatusCommand extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Override
  protected int run() throws ConfigException {
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    Overview overview = readOverview(config);
    int unseen =
        Math.max(0, config.settings().get(ClusterKeys.MACHINES) - overview.machines().size());
    boolean asynchronous =
        config.settings().get(ClusterKeys.SYNCHRONOUS_FAILOVER)
            && overview.replication().setting().isEmpty();
    ClusterReport report = new ClusterReport(overview, unseen, asynchronous);
    print(report.lines(), report.toJson());
    return report.verdict() == ClusterReport.Verdict.IN_ORDER ? ExitCode.DONE : ExitCode.NO;
  }

  private static Overview readOverview(NodeConfig config) {
    try {
      Database database = Database.ofValidator(config);
      try {
        return database.readOverview();
      } catch (SQLException e) {
        throw database.toOperatorError(e);
      }
    } catch (OperatorError failure) {
      if (failure.exitCode() != ExitCode.UNREACHABLE) {
        throw failure;
      }
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          ClusterReport.describeDatabaseOutage(String.join(" ", failure.lines())));
    }
  }
}

package org.alphadelta.swap.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code adn upgrade retry}: asks the node to retry a blocked upgrade immediately. */
@Command(
    name = "retry",
    description =
        "Retry a blocked upgrade now. The node also retries automatically, with a "
            + "backoff of up to one minute.",
    footer = {"Examples:", "  adn upgrade retry --home node1", ""})
final class RetryCommand extends AdnCommand {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home directory of the running node.")
  private Path home = Path.of("");

  RetryCommand(CliContext context) {
    super(context.shell());
  }

  @Override
  protected int run() throws IOException {
    Hash proposal =
        AdminFile.node(HomeFiles.existing(home)).submit("/v1/admin/upgrades/retry", Map.of());
    print(
        "Retrying the upgrade of proposal "
            + proposal
            + ". Run 'adn upgrade status' to see the result.",
        Map.of("proposal_id", proposal));
    return ExitCode.DONE;
  }
}

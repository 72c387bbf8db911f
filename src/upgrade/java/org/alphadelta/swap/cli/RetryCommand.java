package org.alphadelta.swap.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.core.ExitCode;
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
    JsonNode accepted =
        AdminFile.node(HomeFiles.existing(home))
            .post("/v1/admin/upgrades/retry", new JsonMapper().createObjectNode());
    String proposal = accepted.path("id").asText();
    print(
        "Retrying the upgrade of proposal "
            + proposal
            + ". Run 'adn upgrade status' to see the result.",
        new JsonMapper().createObjectNode().put("proposal_id", proposal));
    return ExitCode.DONE;
  }
}

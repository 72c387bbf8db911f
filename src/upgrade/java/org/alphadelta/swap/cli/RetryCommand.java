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

/** {@code adn upgrade retry}: has a blocked upgrade tried again at once. */
@Command(
    name = "retry",
    description =
        "Try a blocked upgrade again now. The node does that by itself too, after pauses of up to a"
            + " minute.",
    footer = {"Examples:", "  adn upgrade retry --home node1", ""})
final class RetryCommand extends AdnCommand {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home of the running node.")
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
        "the upgrade by proposal "
            + proposal
            + " is tried again; 'adn upgrade status' shows the result",
        new JsonMapper().createObjectNode().put("proposal_id", proposal));
    return ExitCode.DONE;
  }
}

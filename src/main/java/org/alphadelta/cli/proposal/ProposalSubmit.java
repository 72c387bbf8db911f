package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.operator.proposal.UpgradeDraft;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal submit}: proposes an upgrade that was prepared elsewhere. */
@Command(
    name = "submit",
    description =
        "Submit an upgrade proposal that 'adn upgrade propose --out' has written. Shows the review and asks first.",
    footer = "  adn proposal submit draft --home node1 --yes")
final class ProposalSubmit extends SubmittingCommand {
  @Parameters(paramLabel = "DIR", description = "Directory of the proposal, or its file of terms.")
  private Path draft = Path.of("");

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description = "Directory of the genesis, if it is not that of the terms.")
  private Optional<Path> params = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    UpgradeDraft read = UpgradeDraft.read(draft, params);
    ProposalSource source = ProposalSource.fetch(publicClient());
    source.requireValidTerms(draft, read.terms());
    return reviewAndSubmit(read, source);
  }
}

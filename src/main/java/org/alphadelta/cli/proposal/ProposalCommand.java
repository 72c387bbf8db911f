package org.alphadelta.cli.proposal;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn proposal}: drafts, submits, shows and votes on proposals. */
@Command(
    name = "proposal",
    description = "Vote on upgrades and validator changes, and propose upgrades.",
    footer = "  adn proposal list --home node1")
public final class ProposalCommand extends CommandGroup {
  private ProposalCommand() {}

  public static CommandLine tree(CliContext context) {
    CommandLine proposal =
        new CommandLine(new ProposalCommand())
            .addSubcommand(new ProposalFileCommands.Draft(context))
            .addSubcommand(new ProposalFileCommands.Check(context))
            .addSubcommand(new ProposalPublish(context))
            .addSubcommand(new ProposalVerify(context))
            .addSubcommand(new ProposalList(context))
            .addSubcommand(new ProposalQueryCommands.Show(context))
            .addSubcommand(new ProposalQueryCommands.Votes(context))
            .addSubcommand(new ProposalQueryCommands.TallyNow(context));
    ProposalAdminCommands.all(context).forEach(proposal::addSubcommand);
    return proposal;
  }
}

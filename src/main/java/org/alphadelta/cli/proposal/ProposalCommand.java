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
    return new CommandLine(new ProposalCommand())
        .addSubcommand(new ProposalDraft(context))
        .addSubcommand(new ProposalPublish(context))
        .addSubcommand(new ProposalVerify(context))
        .addSubcommand(new ProposalList(context))
        .addSubcommand(new ProposalShow(context))
        .addSubcommand(new ProposalTally(context))
        .addSubcommand(new ProposalSubmit(context))
        .addSubcommand(new ProposalVote(context))
        .addSubcommand(new ProposalWithdraw(context));
  }
}

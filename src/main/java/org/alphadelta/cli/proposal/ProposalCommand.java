package org.alphadelta.cli.proposal;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn proposal}: drafts, submits, shows and votes on proposals. */
@Command(
    name = "proposal",
    subcommands = {
      ProposalDraft.class,
      ProposalPublish.class,
      ProposalVerify.class,
      ProposalList.class,
      ProposalShow.class,
      ProposalTally.class,
      ProposalSubmit.class,
      ProposalVote.class,
      ProposalWithdraw.class
    },
    description = "Vote on upgrades and validator changes, and propose upgrades.",
    footer = "  adn proposal list --home node1")
public final class ProposalCommand extends CommandGroup {}

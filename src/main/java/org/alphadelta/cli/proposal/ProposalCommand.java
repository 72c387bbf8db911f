package org.alphadelta.cli.proposal;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.validator.ChangeProposals;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn proposal}: makes, shows and votes on proposals of every kind. */
@Command(
    name = "proposal",
    description = {
      "Review and vote on proposals, and propose changes of the validators or parameters. 'adn upgrade propose' proposes an upgrade.",
      "Proposing is not voting: the proposer votes like every other governor."
    },
    footer = {
      "  adn proposal list --home node1",
      "  adn proposal add-validator application.json --role governor --home node1",
      "  adn proposal vote 5f0c93ab yes --home node1"
    })
public final class ProposalCommand extends CommandGroup {
  private ProposalCommand() {}

  /**
   * Returns the group with only the named command, because picocli is slow to build so many. For
   * any other word it has all commands.
   */
  public static CommandLine buildFor(String verb) {
    List<Class<?>> all =
        new ArrayList<>(
            List.of(
                ProposalPublish.class,
                ProposalList.class,
                ProposalShow.class,
                ProposalSubmit.class,
                ProposalVote.class,
                ProposalWithdraw.class));
    all.addAll(ChangeProposals.COMMANDS);
    List<Class<?>> named =
        all.stream()
            .filter(type -> requireNonNull(type.getAnnotation(Command.class)).name().equals(verb))
            .toList();
    CommandLine group = new CommandLine(new ProposalCommand());
    for (Class<?> type : named.isEmpty() ? all : named) {
      group.addSubcommand(type);
    }
    return group;
  }
}

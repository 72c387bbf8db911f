package org.alphadelta.cli.journal;

import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code adn journal}: shows and verifies a node's journal, and replaces a damaged one. */
@Command(
    name = "journal",
    description =
        "Inspect, verify and repair a node's journal (the hash-linked log of its "
            + "decisions and observations).",
    footer = {
      "  adn journal show --home node1 --since 2026-01-31T03:00Z",
      "  adn journal verify --home node1"
    })
public final class JournalCommand extends CommandGroup {
  private JournalCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new JournalCommand())
        .addSubcommand(new JournalStreams(context))
        .addSubcommand(new JournalShow(context))
        .addSubcommand(new JournalEvent(context))
        .addSubcommand(new JournalExplain(context))
        .addSubcommand(new JournalServe(context))
        .addSubcommand(new JournalDiff(context))
        .addSubcommand(new JournalReplay(context))
        .addSubcommand(new JournalExport(context))
        .addSubcommand(new JournalCheckpoint(context))
        .addSubcommand(new JournalVerify(context))
        .addSubcommand(new JournalRepairCommands.Anchor(context.shell()))
        .addSubcommand(new JournalRepairCommands.Retire(context.shell()));
  }
}

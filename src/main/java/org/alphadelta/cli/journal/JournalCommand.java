package org.alphadelta.cli.journal;

import org.alphadelta.cli.CommandGroup;
import picocli.CommandLine.Command;

/** {@code adn journal}: shows and verifies a node's journal, and replaces a damaged one. */
@Command(
    name = "journal",
    subcommands = {
      JournalStreams.class,
      JournalShow.class,
      JournalExplain.class,
      JournalServe.class,
      JournalDiff.class,
      JournalReplay.class,
      JournalExport.class,
      JournalCheckpoint.class,
      JournalVerify.class,
      JournalRepairCommands.Anchor.class,
      JournalRepairCommands.Retire.class
    },
    description =
        "Read and verify a node's journal (the hash-linked log of its "
            + "decisions and observations).",
    footer = {
      "  adn journal show --home node1 --since 2026-01-31T03:00Z",
      "  adn journal verify --home node1"
    })
public final class JournalCommand extends CommandGroup {}

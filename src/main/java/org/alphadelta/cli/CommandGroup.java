package org.alphadelta.cli;

import picocli.CommandLine.Command;

/** A command that only groups subcommands. Running it without a subcommand is a usage error. */
@Command
public abstract class CommandGroup extends HelpOptions {}

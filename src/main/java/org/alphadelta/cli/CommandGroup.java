package org.alphadelta.cli;

import picocli.CommandLine.Command;

/** A command that only has subcommands; naming it alone is a mistake. */
@Command
public abstract class CommandGroup extends HelpOptions {}

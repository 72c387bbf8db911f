package org.alphadelta.cli;

import picocli.CommandLine.Option;

/** The {@code --help} option, which every command and command group accepts. */
public abstract class HelpOptions {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints help and returns when it is set
  private boolean help;
}

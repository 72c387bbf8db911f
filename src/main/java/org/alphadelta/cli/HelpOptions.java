package org.alphadelta.cli;

import picocli.CommandLine.Option;

/** What every command and group of commands takes. */
abstract class HelpOptions {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this and exit.")
  @SuppressWarnings("UnusedVariable") // picocli prints help and returns when it is set
  private boolean help;
}

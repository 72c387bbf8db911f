package org.alphadelta.cli;

import picocli.CommandLine.Option;

/** A picocli mixin for {@code --yes}, for commands with a step that is dangerous or final. */
public final class ConfirmOption {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation. The warning is still printed.")
  private boolean yes;

  public boolean isGiven() {
    return yes;
  }

  /**
   * Prints a warning, and asks the user to confirm unless {@code --yes} was given. Fails with exit
   * code 6 if the user declines or there is no terminal.
   */
  public void warnAndConfirm(Shell shell, String whatWillHappen) {
    shell.requireConfirmation(whatWillHappen, yes);
  }
}

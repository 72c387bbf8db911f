package org.alphadelta.cli;

import org.alphadelta.node.api.json.ChainApi.DropJson;
import org.alphadelta.operator.client.Deadline;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for {@code --wait} and {@code --timeout}, in commands that send a transaction.
 */
public final class InclusionOption {
  @Option(
      names = "--wait",
      description =
          "Wait until the transaction is in a final block that counts. Exits with 3 if it never can be, and with 4 if that is unknown.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description = "Time limit for waiting (default: 60s). Exits with 4 if it is exceeded.")
  private int timeout = 60;

  /** Returns whether the user wants the command to wait for a block. */
  public boolean shouldWait() {
    return wait;
  }

  /** Starts the time of {@code --timeout}. */
  public Deadline startDeadline() {
    return new Deadline(timeout);
  }

  /** Says why a transaction was dropped, and whether that is final. */
  public static String describeDrop(DropJson drop) {
    return "dropped (" + drop.reason() + "). " + drop.detail() + " " + drop.note();
  }
}

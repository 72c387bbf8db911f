package org.alphadelta.cli.client;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.TransactionStatus;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.ledger.pool.DropReasons;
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
  public boolean isWanted() {
    return wait;
  }

  /** Starts the time of {@code --timeout}. */
  public Deadline start() {
    return new Deadline(timeout);
  }

  /**
   * Polls the operator's own node until it has a governance transaction in a block or, without
   * {@code --wait}, until it knows the transaction. A standby machine knows it only from the block.
   * The wait outlasts a restart.
   */
  public TransactionStatusJson await(Hash id, Supplier<Optional<TransactionStatusJson>> lookup)
      throws InterruptedException {
    Deadline deadline = start();
    do {
      Optional<TransactionStatusJson> found = deadline.attempt(lookup);
      found.ifPresent(status -> requireAlive(id, status));
      if (found.isPresent() && (!wait || found.get().height().isPresent())) {
        return found.get();
      }
    } while (deadline.pause());
    throw deadline.exceeded(
        "a block with transaction " + id,
        "It may still be included, so check before you send it again.");
  }

  private static void requireAlive(Hash id, TransactionStatusJson status) {
    if (status.status() == TransactionStatus.AFTER_SPLIT) {
      throw OperatorError.no(
          "Transaction "
              + id
              + " is in a block after the split, so it does not count. Send it on the new chain.");
    }
    if (status.dropped().isPresent()) {
      DropJson drop = status.dropped().get();
      throw new OperatorError(
          DropReasons.isFinal(drop.reason()) ? ExitCode.NO : ExitCode.CANNOT_TELL,
          "Transaction " + id + " was " + explain(drop));
    }
  }

  /** Says why a transaction was dropped, and whether that is final. */
  public static String explain(DropJson drop) {
    return "dropped (" + drop.reason() + "). " + drop.detail() + " " + drop.note();
  }
}

package org.alphadelta.cli.client;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.pool.DropReasons;
import picocli.CommandLine.Option;

/**
 * A picocli mixin for {@code --wait} and {@code --timeout}, in commands that send a transaction.
 */
public final class InclusionOption {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  @Option(
      names = "--wait",
      description =
          "Wait until the transaction is in a finalized block. Exits with 3 if another transaction took its sequence number, and with 4 if the node dropped it for another reason.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Time limit for waiting (default: 60). Exits with 4 if it is exceeded.")
  private int timeout = 60;

  /** Returns whether the user wants the command to wait for a block. */
  public boolean isWanted() {
    return wait;
  }

  /**
   * Polls a node until it has the transaction in a block or, without {@code --wait}, until it knows
   * the transaction. A standby machine knows it only from the block.
   */
  public TransactionStatusJson await(NodeHttpClient node, ChainKind chain, Hash id)
      throws InterruptedException {
    long rounds = Duration.ofSeconds(timeout).dividedBy(POLL_INTERVAL);
    for (long i = 0; i <= rounds; i++) {
      Optional<TransactionStatusJson> found =
          node.find(
              "/network/" + chain.label() + "/transaction/" + id, TransactionStatusJson.class);
      Optional<DropJson> drop = found.flatMap(TransactionStatusJson::dropped);
      if (drop.isPresent()) {
        throw dropped(id, drop.get());
      }
      if (found.isPresent() && (!wait || found.get().height().isPresent())) {
        return found.get();
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new OperatorError(
        ExitCode.CANNOT_TELL,
        "Transaction "
            + id
            + " is not in a block after "
            + timeout
            + " s. It may still be included, so check before you send it again.");
  }

  /** Only a used sequence number proves that no node will include the transaction. */
  private static OperatorError dropped(Hash id, DropJson drop) {
    String what = "Transaction " + id + " was dropped (" + drop.reason() + "). " + drop.detail();
    return drop.reason().equals(DropReasons.SEQUENCE_USED.code())
        ? OperatorError.no(what)
        : new OperatorError(ExitCode.CANNOT_TELL, what + " " + drop.note());
  }
}
